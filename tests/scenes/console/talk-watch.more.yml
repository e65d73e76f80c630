# header: as in console/start
#   with - tab "Shop"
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
    - button "Back to the guide"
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
