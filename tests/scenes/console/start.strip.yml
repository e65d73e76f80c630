# header: as in console/start
#   with - tab "Shop"
- main:
  - region "Guide":
    - group "The guide's text":
      - list "Outline":
        - listitem:
          - paragraph: Break
        - listitem:
          - paragraph: Watch
        - listitem:
          - paragraph: Fail over
        - listitem:
          - paragraph: Repair
      - list "Lessons"
      - heading "The shop depends on its database." [level=2]
      - paragraph: You will see why a call needs a timeout, and why a failover is not enough. First put something into the cart.
      - paragraph: Predict. A cluster recovery replaces all database pods. Once they are ready, the shop…
      - group:
        - group "Predict. A cluster recovery replaces all database pods. Once they are ready, the shop…":
          - button "works"
          - button "gets connection refused"
          - button "times out"
      - group:
        - button "Break demo-clustera"
      - group: The same with kubectl
    - button "Lessons and more"
    - group:
      - button "Start the talk"
    - paragraph: The shop depends on its database.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: lag 63 ms."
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
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 13 s, then 200 for at least 1 min 1 s."
        - listitem: "Database in demo-clustera: serving for at least 13 s, then serving for at least 1 min 1 s."
  - paragraph: 1 attendee sees the shop
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off" [selected]
      - option "every second"
      - option "every 2 s"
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
#   Redis cluster (rec)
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
#   Redis cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   lag 63 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   200
#   Database
#   serving
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
