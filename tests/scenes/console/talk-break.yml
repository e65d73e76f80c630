# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Break, act 2 of 6" [level=2]
      - paragraph:
        - timer "Length of the talk": 0:32
        - text: until 3:15
      - paragraph: This patch starts a cluster recovery, and the operator deletes every pod.
      - paragraph:
        - strong: No pod, no quorum, no database.
      - paragraph: "Its Service has no endpoint: 500."
      - heading "No pod, no quorum, no database." [level=2]
      - paragraph: demo-clustera lost all 3 Redis pods. The Service has no endpoint, so the shop fails with 500.
      - group:
        - button "Back one slide" [disabled]: Back
        - button "Next slide" [disabled]
        - button "Next act" [disabled]
      - paragraph: Press nothing. Waiting for the pods in demo-clustera to come back.
      - paragraph: "Next: The pods return. In the lab, 500 turns into 504."
      - list:
        - listitem: "demo-clustera: rec RecoveryReset · the operator is at work"
      - group: The same with kubectl
      - group: Pause, stop, clock and notes
      - group: Questions that audiences ask
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Break, act 2 of 6. No pod, no quorum, no database.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 500 Error via testdb. The Service has no endpoint. Database: down for 3 s. 0 of 3 pods ready, no quorum. Redis Enterprise cluster (rec): RecoveryReset."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over"
          - button "Repair" [disabled]
          - button "Break" [disabled]
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break"
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clustera"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clustera 3 7.22.0-28 RecoveryReset Valid 5m48s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 0/2 Terminating 0 105s":
            - row "demo-clustera-1 2/2 Terminating 0 97s":
            - row "demo-clustera-2 2/2 Terminating 0 94s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 1 min 17 s, then 500 for 2 s."
        - listitem: "Database in demo-clustera: serving for 1 min 8 s, then down for 3 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees 500
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off"
      - option "every second"
      - option "every 2 s" [selected]
      - option "every 5 s"
      - option "every 10 s"
      - option "every 30 s"
# drawn:
#   A
#   demo-clustera
#   Shop
#   500 Error
#   for 3 s
#   Service
#   testdb
#   no endpoint
#   Database
#   down for 3 s
#   0 of 3 pods
#   no quorum
#   rec deletes its pods
#   RecoveryReset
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
#   refused
# drawn:
#   demo-clustera
#   Shop
#   200
#   Database
#   serving
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
