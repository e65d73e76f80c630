- link "Skip to the recording":
  - /url: "#record"
- banner:
  - heading "It takes a person to repair the database." [level=1]
  - paragraph: The database in demo-clustera was repaired and is serving again.
  - paragraph: REPLAY Repair
  - img "Act 5 of 6"
  - status: 0:12 of 0:12
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clustera and demo-clusterb. The Service has 2 endpoints. Database: repaired, serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: active."
- region "History and requests":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 11 s, then 500 for 7 s, then 504 for 1 s, then 200 for 2 s."
    - listitem: "Database in demo-clustera: serving for at least 11 s, then down for 7 s, then silent for 3 s, then down for 0.2 s, then serving for 0.4 s."
  - paragraph: "Last 5 s: 1 got the shop · 1 got 504"
- region "Playback":
  - button "Play again"
  - text: Seconds from the break
  - slider "Seconds from the break": "12.883"
  - text: Speed
  - combobox "Speed":
    - option "1×"
    - option "4×" [selected]
    - option "16×"
  - link "Console":
    - /url: /admin
- region "Outage in demo-clustera":
  - heading "Outage in demo-clustera" [level=2]
  - paragraph: LAB · … UTC · break in demo-clustera, by presenter
  - navigation "Pages":
    - link "Report":
      - /url: /report/20270104-163650-demo-clustera
  - region "Charts for demo-clustera":
    - heading "demo-clustera" [level=3]:
      - code: demo-clustera
  - region "Charts for demo-clusterb":
    - heading "demo-clusterb" [level=3]:
      - code: demo-clusterb
  - group: ▸ The whole run as a table
  - heading "What has happened so far" [level=3]
  - list "What has happened so far":
    - listitem:
      - time: 16:37:03
      - code: demo-clustera
      - text: Repaired demo-clustera, by presenter
    - listitem:
      - time: 16:37:03
      - code: demo-clusterb
      - text: "testdb-federated: demo-clustera/demo-clustera-0 Serving, demo-clusterb-0 Serving"
    - listitem:
      - time: 16:37:03
      - code: demo-clustera
      - text: "testdb-federated: demo-clustera-0 Serving, demo-clusterb/demo-clusterb-0 Serving"
    - listitem:
      - time: 16:37:03
      - code: demo-clustera
      - text: testdb Serving
    - listitem:
      - time: 16:37:03
      - code: demo-clusterb
      - text: "testdb-federated: demo-clustera/demo-clustera-0 Down, demo-clusterb-0 Serving"
    - listitem:
      - time: 16:37:03
      - code: demo-clustera
      - text: "testdb-federated: demo-clustera-0 Down, demo-clusterb/demo-clusterb-0 Serving"
    - listitem:
      - time: 16:37:03
      - code: demo-clustera
      - text: testdb Down
    - listitem:
      - time: 16:37:02
      - code: demo-clustera
      - text: Repairing demo-clustera, by presenter
    - listitem:
      - time: 16:37:01
      - code: demo-clustera
      - text: attendees see the shop again, via testdb-federated
    - listitem:
      - time: 16:37:01
      - code
      - text: Set up the failover between demo-clustera and demo-clusterb, by presenter
    - listitem:
      - time: 16:37:01
      - code: demo-clustera
      - text: shop routed via testdb-federated
    - listitem:
      - time: 16:37:01
      - code: demo-clusterb
      - text: "testdb-federated: demo-clustera/demo-clustera-0 Silent, demo-clusterb-0 Serving"
    - listitem:
      - time: 16:37:01
      - code: demo-clustera
      - text: "testdb-federated: demo-clustera-0 Silent, demo-clusterb/demo-clusterb-0 Serving"
    - listitem:
      - time: 16:37:00
      - code
      - text: Setting up the failover between demo-clustera and demo-clusterb, by presenter
    - listitem:
      - time: 16:37:00
      - code: demo-clustera
      - text: attendees get 504 via testdb
    - listitem:
      - time: 16:36:59
      - code: demo-clustera
      - text: testdb Silent
    - listitem:
      - time: 16:36:58
      - code: demo-clustera
      - text: Finished breaking demo-clustera, by presenter
    - listitem:
      - time: 16:36:58
      - code: demo-clustera
      - text: Redis cluster Running
    - listitem:
      - time: 16:36:58
      - code: demo-clustera
      - text: spec.clusterRecovery cleared
    - listitem:
      - time: 16:36:58
      - code: demo-clustera
      - text: demo-clustera-2 2/2 Running
    - listitem:
      - time: 16:36:58
      - code: demo-clustera
      - text: demo-clustera-2 1/2 Running
    - listitem:
      - time: 16:36:58
      - code: demo-clustera
      - text: demo-clustera-2 0/2 Running
    - listitem:
      - time: 16:36:57
      - code: demo-clustera
      - text: demo-clustera-2 0/2 ContainerCreating
    - listitem:
      - time: 16:36:57
      - code: demo-clustera
      - text: demo-clustera-2 0/2 Pending
    - listitem:
      - time: 16:36:57
      - code: demo-clustera
      - text: demo-clustera-1 2/2 Running
    - listitem:
      - time: 16:36:57
      - code: demo-clustera
      - text: demo-clustera-1 1/2 Running
    - listitem:
      - time: 16:36:57
      - code: demo-clustera
      - text: demo-clustera-1 0/2 Running
    - listitem:
      - time: 16:36:57
      - code: demo-clustera
      - text: endpoints 10.244.0.8:11069
    - listitem:
      - time: 16:36:57
      - code: demo-clustera
      - text: demo-clustera-1 0/2 ContainerCreating
    - listitem:
      - time: 16:36:56
      - code: demo-clustera
      - text: demo-clustera-1 0/2 Pending
    - listitem:
      - time: 16:36:56
      - code: demo-clustera
      - text: Redis cluster Initializing
    - listitem:
      - time: 16:36:56
      - code: demo-clustera
      - text: demo-clustera-0 2/2 Running
    - listitem:
      - time: 16:36:56
      - code: demo-clustera
      - text: demo-clustera-0 1/2 Running
    - listitem:
      - time: 16:36:56
      - code: demo-clustera
      - text: demo-clustera-0 0/2 Running
    - listitem:
      - time: 16:36:56
      - code: demo-clustera
      - text: demo-clustera-0 0/2 ContainerCreating
    - listitem:
      - time: 16:36:56
      - code: demo-clustera
      - text: demo-clustera-0 0/2 Pending
    - listitem:
      - time: 16:36:55
      - code: demo-clustera
      - text: Redis cluster RecoveringFirstPod
    - listitem:
      - time: 16:36:55
      - code: demo-clustera
      - text: demo-clustera-2 deleted
    - listitem:
      - time: 16:36:55
      - code: demo-clustera
      - text: demo-clustera-1 deleted
    - listitem:
      - time: 16:36:55
      - code: demo-clustera
      - text: demo-clustera-0 deleted
    - listitem:
      - time: 16:36:54
      - code: demo-clustera
      - text: demo-clustera-2 0/2 Terminating
    - listitem:
      - time: 16:36:54
      - code: demo-clustera
      - text: demo-clustera-0 0/2 Terminating
    - listitem:
      - time: 16:36:54
      - code: demo-clustera
      - text: demo-clustera-1 0/2 Terminating
    - listitem:
      - time: 16:36:53
      - code: demo-clustera
      - text: attendees get 500 via testdb
    - listitem:
      - time: 16:36:53
      - code: demo-clustera
      - text: endpoints <none>
    - listitem:
      - time: 16:36:52
      - code: demo-clustera
      - text: testdb Down
    - listitem:
      - time: 16:36:52
      - code: demo-clustera
      - text: demo-clustera-2 2/2 Terminating
    - listitem:
      - time: 16:36:52
      - code: demo-clustera
      - text: demo-clustera-0 2/2 Terminating
    - listitem:
      - time: 16:36:52
      - code: demo-clustera
      - text: demo-clustera-1 2/2 Terminating
    - listitem:
      - time: 16:36:51
      - code: demo-clustera
      - text: Redis cluster RecoveryReset
    - listitem:
      - time: 16:36:51
      - code: demo-clustera
      - text: spec.clusterRecovery set to true
    - listitem:
      - time: 16:36:50
      - code: demo-clustera
      - text: Breaking demo-clustera, by presenter
# drawn:
#   A
#   demo-clustera
#   Shop
#   200 OK
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   repaired, serving
#   3 of 3 Redis pods ready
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
#   3 of 3 Redis pods ready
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
#   Database
#   serving
#   down
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
