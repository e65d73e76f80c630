# header: as in console/start
#   without - heading "DemoApp" [level=1]
#   without - group:
#   without - button "Emergency stop"
#   without - tab "Apps"
#   without - tab "Setup"
#   without - link "Stage":
#   without - /url: /stage
#   with - heading "team-4" [level=1]
- main:
  - region "Guide":
    - group "The guide's text":
      - list "Outline":
        - listitem:
          - button "Connect" [expanded]
          - heading "Look at your cluster." [level=2]
          - paragraph: A rec is a Redis Enterprise cluster, and its three numbered pods run the database testdb.
          - paragraph: "In your terminal:"
          - code: export KUBECONFIG=…
          - button "Copy the command": Copy
          - status
          - group "The commands":
            - code: kubectl get rec,pods
          - button "Copy the commands"
          - status
        - listitem:
          - button "Put something at stake"
        - listitem:
          - button "Break"
        - listitem:
          - button "Watch"
        - listitem:
          - button "Fail over"
        - listitem:
          - button "Repair"
        - listitem:
          - button "Clean up"
        - listitem:
          - button "First drill"
        - listitem:
          - button "Second drill"
    - button "Connect kubectl" [expanded]
    - group:
      - button "Start over"
    - paragraph: Look at your cluster.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: lag 8 ms."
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 14s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 14s":
            - row "demo-clustera-1 2/2 Running 0 14s":
            - row "demo-clustera-2 2/2 Running 0 14s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 13 s."
        - listitem: "Database in demo-clustera: serving for at least 13 s."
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
#   3 of 3 pods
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
#   3 of 3 pods
#   quorum
#   Redis cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   lag 8 ms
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
