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
          - /url: /replay/20270110-135711-demo-clustera
        - link "Report":
          - /url: /report/20270110-135711-demo-clustera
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
              - time: 13:59:44
              - text: Repair demo-clustera Repaired in 4.8 s. by presenter
          - listitem:
            - group:
              - text: ▸
              - time: 13:58:38
              - text: Fail over Failover set up in 2.3 s. by presenter
          - listitem:
            - group:
              - text: ▸
              - time: 13:57:11
              - text: Break demo-clustera The cluster is back after 19 s. Repair its database if that has not returned with it. by presenter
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
          - listitem: Every call needs a short timeout.
          - listitem: A failover needs a second copy, and a client that reconnects.
        - list:
          - listitem: 1 min 29 s shop downtime
          - listitem: 40 of 71 requests failed
          - listitem: 0 writes lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 21 s, then 504 for 1 min 8 s, then 200 for 1 min 11 s."
        - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 21 s, then silent for 2 min 14 s, then down for 0.7 s, then serving for 3 s."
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
#   500 · 21 s
#   504 · 1 min 8 s
#   200
#   Database
#   down · 21 s
#   silent · 2 min 14 s
#   0:00
#   0:30
#   1:00
#   1:30
#   2:00
#   2:30
#   Break
#   Fail over
#   Repair
