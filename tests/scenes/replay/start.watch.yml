- link "Skip to the recording":
  - /url: "#record"
- banner:
  - heading "The pods are back. The database is not." [level=1]
  - paragraph: "The database in demo-clustera waits for a repair. The Service has an endpoint, but nothing replies: 504."
  - paragraph: SAMPLE REPLAY Watch
  - img "Act 3 of 6"
  - status: 0:44 of 1:10
- main:
  - list:
    - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
    - listitem: "Replication between demo-clustera and demo-clusterb: paused."
- region "History and requests":
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 17 s, then 500 for 15 s, then 504 for 27 s."
    - listitem: "Database in demo-clustera: serving for at least 17 s, then down for 15 s, then silent for 27 s."
  - paragraph: "Last 5 s: 47 got 504"
- region "Playback":
  - button "Play"
  - text: Seconds from the break
  - slider "Seconds from the break": "44.018"
  - text: Speed
  - combobox "Speed":
    - option "1×"
    - option "4×" [selected]
    - option "16×"
  - link "Console":
    - /url: /admin
- region "A recording that comes with DemoApp":
  - heading "A recording that comes with DemoApp" [level=2]
  - paragraph: You have had no outage yet, so this one was recorded in the lab. Your first outage replaces it.
  - navigation "Pages":
    - link "Report":
      - /url: /report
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
      - time: 19:27:32
      - code: demo-clustera
      - text: Finished breaking demo-clustera, by presenter (talk)
    - listitem:
      - time: 19:27:32
      - code: demo-clustera
      - text: Redis cluster Running
    - listitem:
      - time: 19:27:31
      - code: demo-clustera
      - text: spec.clusterRecovery cleared
    - listitem:
      - time: 19:27:30
      - code: demo-clustera
      - text: demo-clustera-2 2/2 Running
    - listitem:
      - time: 19:27:25
      - code: demo-clustera
      - text: demo-clustera-2 1/2 Running
    - listitem:
      - time: 19:27:20
      - code: demo-clustera
      - text: demo-clustera-2 0/2 Running
    - listitem:
      - time: 19:27:19
      - code: demo-clustera
      - text: demo-clustera-2 0/2 ContainerCreating
    - listitem:
      - time: 19:27:19
      - code: demo-clustera
      - text: demo-clustera-2 0/2 Pending
    - listitem:
      - time: 19:27:19
      - code: demo-clustera
      - text: demo-clustera-1 2/2 Running
    - listitem:
      - time: 19:27:15
      - code: demo-clustera
      - text: demo-clustera-1 1/2 Running
    - listitem:
      - time: 19:27:10
      - code: demo-clustera
      - text: testdb Silent
    - listitem:
      - time: 19:27:10
      - code: demo-clustera
      - text: attendees get 504 via testdb
    - listitem:
      - time: 19:27:10
      - code: demo-clustera
      - text: demo-clustera-1 0/2 Running
    - listitem:
      - time: 19:27:10
      - code: demo-clustera
      - text: endpoints 10.244.0.8:11069
    - listitem:
      - time: 19:27:09
      - code: demo-clustera
      - text: demo-clustera-1 0/2 ContainerCreating
    - listitem:
      - time: 19:27:09
      - code: demo-clustera
      - text: demo-clustera-1 0/2 Pending
    - listitem:
      - time: 19:27:09
      - code: demo-clustera
      - text: Redis cluster Initializing
    - listitem:
      - time: 19:27:09
      - code: demo-clustera
      - text: demo-clustera-0 2/2 Running
    - listitem:
      - time: 19:27:05
      - code: demo-clustera
      - text: demo-clustera-0 1/2 Running
    - listitem:
      - time: 19:27:00
      - code: demo-clustera
      - text: demo-clustera-0 0/2 Running
    - listitem:
      - time: 19:26:59
      - code: demo-clustera
      - text: demo-clustera-0 0/2 ContainerCreating
    - listitem:
      - time: 19:26:59
      - code: demo-clustera
      - text: demo-clustera-0 0/2 Pending
    - listitem:
      - time: 19:26:59
      - code: demo-clustera
      - text: Redis cluster RecoveringFirstPod
    - listitem:
      - time: 19:26:57
      - code: demo-clustera
      - text: demo-clustera-1 deleted
    - listitem:
      - time: 19:26:57
      - code: demo-clustera
      - text: demo-clustera-2 deleted
    - listitem:
      - time: 19:26:57
      - code: demo-clustera
      - text: demo-clustera-2 0/2 Terminating
    - listitem:
      - time: 19:26:57
      - code: demo-clustera
      - text: demo-clustera-1 0/2 Terminating
    - listitem:
      - time: 19:26:57
      - code: demo-clustera
      - text: demo-clustera-0 deleted
    - listitem:
      - time: 19:26:57
      - code: demo-clustera
      - text: demo-clustera-0 0/2 Terminating
    - listitem:
      - time: 19:26:56
      - code: demo-clustera
      - text: attendees get 500 via testdb
    - listitem:
      - time: 19:26:56
      - code: demo-clustera
      - text: endpoints <none>
    - listitem:
      - time: 19:26:56
      - code: demo-clustera
      - text: testdb Down
    - listitem:
      - time: 19:26:56
      - code: demo-clustera
      - text: demo-clustera-0 2/2 Terminating
    - listitem:
      - time: 19:26:56
      - code: demo-clustera
      - text: demo-clustera-2 2/2 Terminating
    - listitem:
      - time: 19:26:56
      - code: demo-clustera
      - text: demo-clustera-1 2/2 Terminating
    - listitem:
      - time: 19:26:54
      - code: demo-clustera
      - text: Redis cluster RecoveryReset
    - listitem:
      - time: 19:26:54
      - code: demo-clustera
      - text: spec.clusterRecovery set to true
    - listitem:
      - time: 19:26:54
      - code: demo-clustera
      - text: Breaking demo-clustera, by presenter (talk)
# drawn:
#   A
#   demo-clustera
#   Shop
#   504 Timeout
#   for 27 s
#   Service
#   testdb
#   1 endpoint
#   Database
#   silent, needs repair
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
#   paused
#   no response
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 15 s
#   504 · 27 s
#   Database
#   serving
#   down · 15 s
#   silent · 27 s
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
