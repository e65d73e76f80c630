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
          - button "Fail over" [expanded]
          - heading "Bring the shop back with the other cluster's copy." [level=2]
          - paragraph: testdb-federated gets the endpoints of all Services with the label federation=yes, in both clusters. The ConfigMap demoapp-route tells the shop to use it.
          - paragraph: The shop timed out, although all 3 pods were ready. A TCP connect worked, but a PING got no reply, which the readiness probe misses.
          - code: kubectl exec demo-clustera-0 -- rladmin status databases
          - button "Copy the command that asks the database": Copy
          - status
          - group "Predict. One Service gets both databases. Which new connections get a reply?":
            - paragraph:
              - strong: Predict.
              - text: One Service gets both databases. Which new connections get a reply?
            - button "all"
            - button "some"
            - button "none"
            - paragraph:
              - text: Answer to see the commands, or
              - button "skip"
              - text: .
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
    - paragraph: Bring the shop back with the other cluster's copy.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 40s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 9s":
            - row "demo-clustera-1 2/2 Running 0 7s":
            - row "demo-clustera-2 2/2 Running 0 6s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 29 s, then 500 for 7 s, then 504 for 2 s."
        - listitem: "Database in demo-clustera: serving for at least 29 s, then down for 7 s, then silent for 2 s."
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
#   504 Timeout
#   for 2 s
#   Service
#   testdb
#   1 endpoint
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
#   no response
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 7 s
#   Database
#   serving
#   down
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
#   Break
