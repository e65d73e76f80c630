# header: as in console/start
#   without - heading "DemoApp" [level=1]
#   without - group:
#   without - button "Emergency stop"
#   without - tab "Apps"
#   without - tab "Setup"
#   without - link "Stage":
#   without - /url: /stage
#   with - heading "team-4" [level=1]
#   with - tab "Shop"
- main:
  - region "Guide":
    - group "The guide's text":
      - list "Outline":
        - listitem:
          - button "✓ Connect"
        - listitem:
          - button "Put something at stake"
        - listitem:
          - button "✓ Break"
        - listitem:
          - button "✓ Watch"
        - listitem:
          - button "✓ Fail over"
        - listitem:
          - button "✓ Repair"
        - listitem:
          - button "✓ Clean up"
        - listitem:
          - button "✓ First drill"
        - listitem:
          - button "Second drill" [expanded]
      - heading "Solve another one." [level=2]
      - paragraph: A fix that removes the cause counts as a repair. One that only brings the shop back counts as a workaround.
      - link "Open the drills":
        - /url: /drill
      - status
    - list "Your results":
      - listitem:
        - 'link "Your outage: 0:43 of downtime"':
          - /url: /report/20270110-135453-demo-clustera
      - listitem:
        - link "Takeaways to keep":
          - /url: /takeaways
      - listitem:
        - 'link "A busy day: given up after 0:00"':
          - /url: /drill?debrief=bbfa53a9c997
    - button "Connect kubectl"
    - group:
      - button "Start over"
    - paragraph: Solve another one.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: active."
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
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 29 s, then 500 for 7 s, then 504 for 36 s, then 200 for 25 s, then 500 for 1 s, then 200 for 5 s."
        - listitem: "Database in demo-clustera: serving for at least 29 s, then down for 7 s, then silent for 50 s, then down for 0.6 s, then serving for 10 s, then down for 2 s, then serving for 4 s."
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
#   active
# drawn:
#   demo-clustera
#   Shop
#   200
#   500
#   504 · 36 s
#   200
#   Database
#   serving
#   silent · 50 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
#   Fail over
#   Reset
