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
          - button "Put something at stake" [expanded]
        - listitem:
          - button "Break"
        - listitem:
          - button "Watch"
        - listitem:
          - button "Fail over"
        - listitem:
          - button "Repair"
        - listitem:
          - button "Reset"
        - listitem:
          - button "First drill"
        - listitem:
          - button "Second drill"
      - heading "Write a key, and fill a cart." [level=2]
      - paragraph: What you write in one cluster appears in the other. kubectl talks to demo-clustera unless you add --context demo-clusterb.
      - group "The commands":
        - code: kubectl exec demo-clustera-0 -- redis-cli -h testdb -p 11069 SET hello world
        - code: kubectl --context demo-clusterb exec demo-clusterb-0 -- redis-cli -h testdb -p 11069 GET hello
      - button "Copy the commands"
      - paragraph: "Afterwards: The shop answers 200. Put a mug into your cart there."
      - status
    - button "Connect kubectl"
    - group:
      - button "Start over"
    - paragraph: Write a key, and fill a cart.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: lag 3 ms."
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
#   lag 3 ms
