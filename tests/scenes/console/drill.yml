# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph: The outage
      - list "Outline":
        - listitem:
          - button "✓ Break"
        - listitem:
          - paragraph: Watch
          - heading "The pods are back. The database is not." [level=2]
          - paragraph: The database in demo-clusterb waits for a repair. The shop times out with 504.
          - group:
            - button "Running a drill …" [disabled]
          - list:
            - listitem: wait until the shops serve and replicate
          - group:
            - button "Cancel"
          - group: Connect kubectl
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
    - paragraph: The pods are back. The database is not.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 504 Timeout via testdb. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break" [disabled]
      - group "demo-clusterb":
        - link "Open shop":
          - /url: /sites/demo-clusterb
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break" [disabled]
      - paragraph: "$ kubectl get rec # the Redis Enterprise cluster in demo-clusterb"
      - region "The rec of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME NODES VERSION STATE SPEC STATUS AGE":
          - rowgroup:
            - row "demo-clusterb 3 7.22.0-28 Running Valid 22s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clusterb-0 2/2 Running 0 8s":
            - row "demo-clusterb-1 2/2 Running 0 7s":
            - row "demo-clusterb-2 2/2 Running 0 6s":
      - list:
        - listitem: "Shop in demo-clusterb: 200 for at least 13 s, then 500 for 5 s, then 504 for 3 s."
        - listitem: "Database in demo-clusterb: serving for at least 13 s, then down for 5 s, then silent for 3 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera"
      - option "demo-clusterb" [selected]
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
#   200 OK
#   Service
#   testdb
#   Database
#   serving
#   3 of 3 pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   B
#   demo-clusterb
#   Shop
#   504 Timeout
#   for 3 s
#   Service
#   testdb
#   Database
#   silent, needs repair
#   3 of 3 pods ready
#   quorum
#   Redis Enterprise cluster (rec)
#   Running
#   Active-
#   Active
#   replication
#   paused
#   no response
# drawn:
#   demo-clusterb
#   Shop
#   200
#   500
#   504
#   Database
#   serving
#   down
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
#   Break
