# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Takeaways" [level=2]
      - paragraph:
        - timer "Length of the talk": 3:13
        - text: skip this
      - paragraph:
        - strong: Ready pods are not a working database.
      - paragraph:
        - strong: Every call needs a short timeout.
      - paragraph:
        - strong: A failover needs a second copy, and a client that reconnects.
      - paragraph: "A short timeout and a circuit breaker made the error fast: 0.1 ms instead of 5.3 s."
      - paragraph: Your phone has a page to take home. Save it now.
      - heading "The outage is over." [level=2]
      - paragraph: "A short timeout and a circuit breaker made the error fast: 0.1 ms instead of 5.3 s."
      - paragraph: Take the audience's questions.
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Takeaways. The outage is over.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: lag 0 ms."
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
      - region "Takeaways":
        - list:
          - listitem: Ready pods are not a working database.
          - listitem: Every call needs a short timeout.
          - listitem: A failover needs a second copy, and a client that reconnects.
        - list:
          - listitem: 1 min 6 s shop downtime
          - listitem: 32 requests failed
          - listitem: 0 writes lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 7 s, then 500 for 19 s, then 504 for 47 s, then 200 for 41 s."
        - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 13 s."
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
#   lag 0 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 19 s
#   504 · 47 s
#   200
#   Database
#   down · 19 s
#   silent · 1 min 15 s
#   serving
#   0:00
#   0:30
#   1:00
#   1:30
#   Break
#   Fail over
#   Repair
#   Reset
