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
          - button "✓ Fail over" [expanded]
        - listitem:
          - button "Repair"
        - listitem:
          - button "Clean up"
        - listitem:
          - button "First drill"
        - listitem:
          - button "Second drill"
      - heading "Now try ten plain clients." [level=2]
      - paragraph: Each pod of this Job connects to testdb-federated once, and sends PING. With a reply it is Completed, and without one it stays Running. List them again until all ten have started, and count them.
      - paragraph: "Some got a reply: a connection goes to any of the Service's 2 ready endpoints, and only 1 replied."
      - group "The commands":
        - code: "echo 'apiVersion: batch/v1"
        - code: "kind: Job"
        - code: "metadata: {name: clients, labels: {app.kubernetes.io/managed-by: demoapp}}"
        - code: "spec:"
        - code: "completions: 10"
        - code: "parallelism: 10"
        - code: "template:"
        - code: "spec:"
        - code: "restartPolicy: Never"
        - code: "containers: [{name: client, image: redis, command: [redis-cli, -h, testdb-federated, -p, \"11069\", PING]}]' | kubectl apply -f -"
        - code: sleep 5
        - code: kubectl get pods -l job-name=clients
      - button "Copy the commands"
      - 'button "Go on: why the shop does not hang"'
      - status
    - button "Connect kubectl"
    - group:
      - button "Start over"
    - paragraph: Now try ten plain clients.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clusterb. The Service has 2 endpoints. It still leads to the silent database. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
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
#   via demo-clusterb
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   silent, needs repair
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
#   paused
#   failover
#   still an endpoint
