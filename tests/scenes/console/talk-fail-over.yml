# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Fail over, act 4 of 6" [level=2]
      - paragraph:
        - timer "Length of the talk": 1:40
        - text: until 7:30
      - paragraph:
        - strong: Another cluster has had the data all along.
      - paragraph:
        - text: This selector puts the clusters' endpoints in
        - strong: one federated Service
        - text: ", and the shop connects to that."
      - paragraph: Nobody restarted anything, and your cart is still there.
      - paragraph: The broken database is still out.
      - heading "A replica brings the shop back." [level=2]
      - paragraph: "The database in demo-clustera is out, but its shop works: Calico's federated Service has the endpoints of both clusters."
      - group:
        - button "Back one slide" [disabled]: Back
        - button "Next slide"
        - button "Next act"
      - paragraph: Press forward (→) to show the kept connections.
      - group: The same with kubectl
      - group: Pause, stop, clock and notes
      - group: Questions that audiences ask
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Fail over, act 4 of 6. A replica brings the shop back.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clusterb. The Service has 2 endpoints. It still leads to the silent database. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair"
          - button "Break" [disabled]
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break"
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 6m56s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 70s":
            - row "demo-clustera-1 2/2 Running 0 58s":
            - row "demo-clustera-2 2/2 Running 0 57s":
      - heading "testdb-federated endpoints" [level=3]
      - list:
        - listitem:
          - text: local
          - code: 10.244.0.11
          - text: Silent
        - listitem:
          - text: remote
          - code: 10.244.1.2
          - text: Serving
      - list:
        - listitem: "Shop in demo-clustera: 200 for 1 min 17 s, then 500 for 19 s, then 504 for 47 s, then 200 for 4 s."
        - listitem: "Database in demo-clustera: serving for 1 min 8 s, then down for 19 s, then silent for 52 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees the shop
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off"
      - option "every second"
      - option "every 2 s" [selected]
      - option "every 5 s"
      - option "every 10 s"
      - option "every 30 s"
# drawn:
#   A
#   demo-clustera
#   Shop
#   200 OK
#   via demo-clusterb
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   silent, needs repair
#   3 of 3 pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   B
#   demo-clusterb
#   Shop
#   200 OK
#   Service
#   testdb
#   1 endpoint
#   Database
#   serving
#   3 of 3 pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   paused
#   failover
#   still an endpoint
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 19 s
#   504 · 47 s
#   Database
#   serving
#   down · 19 s
#   silent · 52 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
#   Fail over
