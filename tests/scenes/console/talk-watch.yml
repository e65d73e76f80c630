# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Watch, act 3 of 6" [level=2]
      - paragraph:
        - timer "Length of the talk": 0:50
        - text: until 3:15
      - paragraph: Every pod is green. Only one has the database's proxy, so the Service has one endpoint.
      - paragraph:
        - strong: The pods are back, but the database is not.
      - paragraph:
        - text: The shop's probe times out, so its
        - strong: circuit breaker
        - text: is open, and nobody waits.
      - heading "The pods are back. The database is not." [level=2]
      - paragraph: "The database in demo-clustera waits for a repair. The Service has an endpoint, but nothing replies: 504."
      - group:
        - button "Back one slide" [disabled]: Back
        - button "Next slide"
        - button "Next act"
      - paragraph: Press forward (→) to show the first result.
      - group: The same with kubectl
      - group: Pause, stop, clock and notes
      - group: Questions that audiences ask
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Watch, act 3 of 6. The pods are back. The database is not.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over"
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 6m7s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 21s":
            - row "demo-clustera-1 2/2 Running 0 9s":
            - row "demo-clustera-2 2/2 Running 0 8s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 1 min 17 s, then 500 for 19 s, then 504 for 2 s."
        - listitem: "Database in demo-clustera: serving for 1 min 8 s, then down for 19 s, then silent for 2 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees 504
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
#   504 Timeout
#   for 2 s
#   Service
#   testdb
#   1 endpoint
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
#   no response
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 19 s
#   Database
#   serving
#   down · 19 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
