# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph: The outage
      - list "Outline":
        - listitem:
          - paragraph: Break
          - heading "No pod, no quorum, no database." [level=2]
          - paragraph: demo-clustera lost all 3 Redis pods. The Service has no endpoint, so the shop fails with 500.
          - paragraph: Predict. A cluster recovery replaces all database pods. Once they are ready, the shop…
          - group:
            - group "Predict. A cluster recovery replaces all database pods. Once they are ready, the shop…":
              - button "works"
              - button "gets connection refused"
              - button "times out"
          - group:
            - button "Waiting for the pods …" [disabled]
          - status: "Failed: timed out after 8 s, waiting for: demo-clustera: rec RecoveringFirstPod. Try again, or use the kubectl line."
          - group:
            - button "Undo"
          - group: The same with kubectl
        - listitem:
          - paragraph: Watch
        - listitem:
          - paragraph: Fail over
        - listitem:
          - paragraph: Repair
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "Lose one pod"
        - listitem:
          - button "Break it again, prepared"
        - listitem:
          - button "Cut the link"
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: No pod, no quorum, no database.
    - paragraph: "Break demo-clustera: Failed: timed out after 8 s, waiting for: demo-clustera: rec RecoveringFirstPod. Try again, or use the kubectl line."
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 500 Error via testdb. The Service has no endpoint. Database: down for 10 s. 0 of 3 pods ready, no quorum. Redis Enterprise cluster (rec): RecoveringFirstPod."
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
            - row "demo-clustera 3 7.22.0-28 RecoveringFirstPod Valid 38s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 0/2 Pending 0 9s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 27 s, then 500 for 10 s."
        - listitem: "Database in demo-clustera: serving for at least 27 s, then down for 10 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: No attendees yet
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off" [selected]
      - option "every second"
      - option "every 2 s"
      - option "every 5 s"
      - option "every 10 s"
      - option "every 30 s"
# drawn:
#   A
#   demo-clustera
#   Shop
#   500 Error
#   for 10 s
#   Service
#   testdb
#   no endpoint
#   Database
#   down for 10 s
#   0 of 3 pods
#   no quorum
#   Redis cluster
#   RecoveringFirstPod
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
#   Redis cluster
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
#   500 · 10 s
#   Database
#   serving
#   down · 10 s
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
#   Break
