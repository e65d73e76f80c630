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
          - button "✓ Connect"
        - listitem:
          - button "Put something at stake"
        - listitem:
          - button "✓ Break"
        - listitem:
          - button "✓ Watch"
        - listitem:
          - button "✓ Fail over" [expanded]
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
        - listitem:
          - button "Repair"
        - listitem:
          - button "Clean up"
        - listitem:
          - button "First drill"
        - listitem:
          - button "Second drill"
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
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 Running Valid 77s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 46s":
            - row "demo-clustera-1 2/2 Running 0 44s":
            - row "demo-clustera-2 2/2 Running 0 43s":
      - heading "testdb-federated endpoints" [level=3]
      - list:
        - listitem:
          - text: local
          - code: 10.244.0.8
          - text: Silent
        - listitem:
          - text: remote
          - code: 10.244.1.2
          - text: Serving
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 29 s, then 500 for 7 s, then 504 for 36 s, then 200 for 3 s."
        - listitem: "Database in demo-clustera: serving for at least 29 s, then down for 7 s, then silent for 39 s."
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
#   via demo-clusterb
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   needs repair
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
#   paused
#   failover
#   still an endpoint
# drawn:
#   demo-clustera
#   Shop
#   200
#   500
#   504 · 36 s
#   Database
#   serving
#   silent · 39 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
#   Fail over
