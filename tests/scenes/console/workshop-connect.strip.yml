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
          - button "Connect" [expanded]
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
#   lag 8 ms
