# header: as in console/start
#   without - heading "DemoApp" [level=1]
#   without - link "Stage":
#   without - /url: /stage
#   with - heading "team-4" [level=1]
#   with - tab "Shop"
- main:
  - region "Guide":
    - group "The guide's text":
      - list "Steps":
        - listitem:
          - button "✓ Connect"
        - listitem:
          - button "Put something at stake"
        - listitem:
          - button "✓ Break"
        - listitem:
          - button "✓ Watch"
        - listitem:
          - button "Fail over"
        - listitem:
          - button "✓ Repair"
        - listitem:
          - button "Reset"
        - listitem:
          - button "✓ First drill"
        - listitem:
          - button "Second drill" [expanded]
      - heading "Solve another one." [level=2]
      - paragraph: A fix that removes the cause counts as a repair. One that only brings the shop back counts as a workaround.
      - link "Open the drills":
        - /url: /drill
      - status
      - status: ✓ Reset in 1.2 s. Took back the drill's incident, and the changes during the drill.
    - list "Your results":
      - listitem:
        - 'link "Your outage: 0:14 of downtime"':
          - /url: /report/20270105-212429-demo-clustera
      - listitem:
        - 'link "A busy day: given up after 0:00"':
          - /url: /drill?debrief=af536a7e300d
    - button "Connect kubectl"
    - group:
      - button "Start over"
    - paragraph: Solve another one.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: lag 1 ms."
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
#   lag 1 ms
