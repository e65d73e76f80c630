# header: as in console/start
#   without - group:
#   without - button "Emergency stop"
#   with - link "Sign in":
#   with - /url: /admin/sign-in
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph:
        - text: The outage
        - link "Replay":
          - /url: /replay/20270109-033220-demo-clustera
        - link "Report":
          - /url: /report/20270109-033220-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ The ending" [expanded]
          - heading "The outage is over." [level=2]
          - paragraph: A short timeout and a circuit breaker gave an error in 0.2 ms. The library's defaults gave no reply for 209.5 s.
      - heading "Sign in as the presenter" [level=2]
      - text: Passcode
      - textbox "Passcode" [required]
      - button "Sign in"
      - paragraph:
        - text: Look for the line
        - code: Passcode
        - text: in the terminal where DemoApp started. If you set
        - code: Presenter:Passcode
        - text: ", use that."
      - region "Operations":
        - heading "Operations" [level=2]
        - list:
          - listitem:
            - group:
              - text: ▸
              - time: 03:39:38
              - text: Repair demo-clustera Repaired in 15 s. by presenter
          - listitem:
            - group:
              - text: ▸
              - time: 03:37:02
              - text: Fail over Failover set up in 19 s. by presenter
          - listitem:
            - group:
              - text: ▸
              - time: 03:32:20
              - text: Break demo-clustera The cluster is back after 2 min 9 s. Repair its database if that has not returned with it. by presenter
    - paragraph: The outage is over.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clustera and demo-clusterb. The Service has 2 endpoints. Database: repaired, serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: resynced."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group
      - region "Takeaways":
        - list:
          - listitem: Ready pods are not a working database.
          - listitem: Every call needs a timeout.
          - listitem: The replica has to exist before the outage.
        - list:
          - listitem: 4 min 16 s shop downtime
          - listitem: 100 of 165 requests failed
          - listitem: 0 writes lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 12 s, then 200 for at least 36 s, then 500 for at least 7 s, then 500 for at least 6 s, then 500 for at least 9 s, then 500 for at least 1 min 10 s, then 504 for at least 2 min 35 s, then 504 for at least 0.3 s, then 200 for at least 50 s, then 200 for at least 1 min 41 s."
        - listitem: "Database in demo-clustera: serving for at least 12 s, then serving for at least 35 s, then down for at least 7 s, then down for at least 6 s, then down for at least 9 s, then down for at least 1 min 10 s, then silent for at least 2 min 34 s, then silent for at least 51 s, then silent for at least 1 min 35 s, then down for 0.3 s, then serving for 4 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
# drawn:
#   A
#   demo-clustera
#   Shop
#   200 OK
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   repaired, serving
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
#   resynced
# drawn:
#   demo-clustera
#   Shop
#   200
#   500
#   504
#   200
#   200
#   Database
#   down
#   silent
#   silent
#   silent
#   0:00
#   2:00
#   4:00
#   6:00
#   Break
#   Fail over
#   Repair
