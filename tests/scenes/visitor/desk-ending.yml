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
          - /url: /replay/20270109-060948-demo-clustera
        - link "Report":
          - /url: /report/20270109-060948-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ The ending" [expanded]
          - heading "The outage is over." [level=2]
          - paragraph: "A short timeout and a circuit breaker made the error fast: 0.2 ms instead of 5.4 s."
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
              - time: 06:10:52
              - text: Repair demo-clustera Repaired in 0.6 s. by presenter
          - listitem:
            - group:
              - text: ▸
              - time: 06:10:28
              - text: Fail over Failover set up in 0.9 s. by presenter
          - listitem:
            - group:
              - text: ▸
              - time: 06:09:48
              - text: Break demo-clustera The cluster is back after 8.2 s. Repair its database if that has not returned with it. by presenter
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
          - listitem: 39 s shop downtime
          - listitem: 21 of 34 requests failed
          - listitem: 0 writes lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 9 s, then 504 for 30 s, then 200 for 27 s."
        - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 10 s, then silent for 54 s, then down for 0.1 s, then serving for 2 s."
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
#   500 · 9 s
#   504 · 30 s
#   200
#   Database
#   down · 10 s
#   silent · 54 s
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
#   Break
#   Fail over
#   Repair
