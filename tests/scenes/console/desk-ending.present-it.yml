# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "To present it" [level=2]
      - paragraph: A talk shows this outage on a projector, and the room predicts it on their phones. Start over, and then start the talk.
      - paragraph: "To let phones in, restart DemoApp for a room:"
      - code: demoapp --room
      - button "Copy the command": Copy
      - status
      - paragraph:
        - text: In the checkout,
        - code: demoapp
        - text: stands for
        - code: dotnet run --project src/DemoApp --
        - text: .
      - paragraph:
        - text: The page
        - code: docs/speaker-notes.md
        - text: has all that you need.
    - button "Try it"
    - button "Other failures…"
    - group:
      - button "Start over"
    - button "Present it"
    - button "Teach with it"
    - button "Test your service"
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
        - group:
          - button "Fail back"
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
