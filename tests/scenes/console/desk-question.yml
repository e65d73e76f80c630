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
          - paragraph: "The failover uses a federated Service: one address for both clusters' databases."
          - paragraph: Predict. One Service gets both databases. Which new connections get a reply?
          - group:
            - group "Predict. One Service gets both databases. Which new connections get a reply?":
              - button "all"
              - button "some" [pressed]
              - button "none"
          - group:
            - button "Fail over to demo-clusterb"
          - group: The same with kubectl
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
        - listitem: "demo-clustera: the shop returns 504 Timeout via testdb. The Service has 1 endpoint. Database: silent, needs repair. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: paused."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over"
          - button "Repair"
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 95s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 78s":
            - row "demo-clustera-1 2/2 Running 0 63s":
            - row "demo-clustera-2 2/2 Running 0 62s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 15 s, then 500 for 21 s, then 504 for 58 s."
        - listitem: "Database in demo-clustera: serving for at least 15 s, then down for 21 s, then silent for 58 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees 504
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
#   504 Timeout
#   for 58 s
#   Service
#   testdb
#   1 endpoint
#   Database
#   silent, needs repair
#   3 of 3 pods ready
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
#   demo-clustera
#   Shop
#   200
#   500 · 21 s
#   504 · 58 s
#   Database
#   serving
#   down · 21 s
#   silent · 58 s
#   −2:00
#   −1:30
#   −1:00
#   −0:30
#   now
#   Break
