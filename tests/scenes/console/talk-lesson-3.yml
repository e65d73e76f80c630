# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Cut the link" [level=2]
      - paragraph:
        - timer "Length of the talk": 3:13
        - text: skip this
      - paragraph:
        - text: Now the databases cannot reach each other.
        - strong: Each keeps taking writes
        - text: ", so their counts drift apart."
      - heading "Every database has the same count." [level=2]
      - paragraph: Each visit is a write, and replication carries it to the others.
      - group:
        - button "Cut the link …" [disabled]
      - paragraph: Press nothing. The lesson ends by itself.
      - group:
        - button "Cancel"
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Cut the link. Every database has the same count.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: 107 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: 107 visits. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: link cut."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break" [disabled]
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "End fault"
          - button "Break" [disabled]
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 3m55s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 29s":
            - row "demo-clustera-1 2/2 Running 0 21s":
            - row "demo-clustera-2 2/2 Running 0 20s":
      - list:
        - listitem: "Shop in demo-clustera: 504 for 53 s, then 200 for 1 min 1 s, then 500 for 0.4 s, then 200 for 50 s."
        - listitem: "Database in demo-clustera: silent for 1 min 25 s, then down for 0.1 s, then serving for 28 s, then down for 0.4 s, then serving for 21 s, then down for 13 s, then serving for 16 s."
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
#   Service
#   testdb
#   1 endpoint
#   Database
#   107 visits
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
#   107 visits
#   3 of 3 pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   link cut
# drawn:
#   demo-clustera
#   Shop
#   504
#   200
#   200
#   Database
#   silent · 1 min 25 s
#   serving
#   serving
#   down
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Start fault
