# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Healthy, act 1 of 6" [level=2]
      - paragraph:
        - timer "Length of the talk": 0:02
        - text: until 1:00
      - paragraph:
        - text: A silent database
        - strong: hangs every page that needs it
        - text: . You will learn how to survive that.
      - paragraph: Scan the code, and fill your cart. Redis stores it.
      - paragraph:
        - text: Each of our 2 clusters has a copy. They are
        - strong: Active-Active
        - text: ": each takes writes, and shares them."
      - heading "The shop depends on its database." [level=2]
      - paragraph: Every page view reads and writes the Redis database in the shop's own cluster.
      - group:
        - button "Back one slide" [disabled]: Back
        - button "Next slide"
        - button "Next act"
      - paragraph: Press forward (→) to show the first question.
      - group: The same with kubectl
      - group: Pause, stop, clock and notes
      - group: Questions that audiences ask
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Healthy, act 1 of 6. The shop depends on its database.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: lag 11 ms."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break"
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 5m19s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 76s":
            - row "demo-clustera-1 2/2 Running 0 68s":
            - row "demo-clustera-2 2/2 Running 0 65s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 50 s."
        - listitem: "Database in demo-clustera: serving for 41 s."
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
#   serving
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
#   lag 11 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   Database
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
