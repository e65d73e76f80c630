# header: as in console/start
#   without - heading "DemoApp" [level=1]
#   without - link "Stage":
#   without - /url: /stage
#   with - heading "team-4" [level=1]
- main:
  - region "Guide":
    - group "The guide's text":
      - list "Steps":
        - listitem:
          - button "✓ Connect"
        - listitem:
          - button "Put something at stake" [expanded]
          - heading "Write a key, and fill a cart." [level=2]
          - paragraph: What you write in one cluster appears in the other. kubectl talks to demo-clustera unless you add --context demo-clusterb.
          - group "The commands":
            - code: kubectl exec demo-clustera-0 -- redis-cli -h testdb -p 11069 SET hello world
            - code: kubectl --context demo-clusterb exec demo-clusterb-0 -- redis-cli -h testdb -p 11069 GET hello
          - button "Copy the commands"
          - paragraph: "Afterwards: The shop answers 200. Put a mug into your cart there."
          - status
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
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 29s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 29s":
            - row "demo-clustera-1 2/2 Running 0 29s":
            - row "demo-clustera-2 2/2 Running 0 29s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 25 s."
        - listitem: "Database in demo-clustera: serving for at least 25 s."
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
#   lag 3 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   Database
#   serving
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
