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
          - paragraph: Your team is here.
        - listitem:
          - button "Repair" [expanded]
          - heading "Recover the database, and send the shop back to it." [level=2]
          - paragraph: Whoever added the mug still has it in their cart, because the other cluster has kept it, like your key. The operator has brought back the pods, but the database needs its files from disk.
          - paragraph: Only some connections get a reply, so about half of the plain clients hang. Calico only lists endpoints, and Kubernetes sends connections to every ready one, also to the silent database. The shop does not hang, because it reconnects until a connection answers.
          - group "The commands":
            - code: kubectl --context demo-clusterb exec demo-clusterb-0 -- redis-cli -h testdb -p 11069 GET hello
            - code: kubectl exec demo-clustera-0 -- rladmin recover all
            - code: "kubectl patch configmap demoapp-route --type merge --patch 'data: {service: testdb}'"
          - button "Copy the commands"
          - status
        - listitem:
          - button "Clean up"
        - listitem:
          - button "First drill"
        - listitem:
          - button "Second drill"
    - button "Connect kubectl"
    - group:
      - button "Start over"
    - paragraph: Recover the database, and send the shop back to it.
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
