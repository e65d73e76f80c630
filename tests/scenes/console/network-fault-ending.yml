# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph:
        - text: The outage
        - link "Replay":
          - /url: /replay/20270110-140116-demo-clustera
        - link "Report":
          - /url: /report/20270110-140116-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ The ending" [expanded]
          - heading "The outage is over." [level=2]
          - paragraph: The network fault in demo-clustera has ended. Nothing had to be repaired.
          - list:
            - listitem: 19 s shop downtime
            - listitem: 9 of 11 requests failed
            - listitem: 0 writes lost
          - group:
            - 'button "Next: Lose one pod"'
          - group: Connect kubectl
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "Lose one pod" [expanded]
          - paragraph: One database pod is deleted. The others keep the quorum, and it returns without a person.
        - listitem:
          - button "Break it again, prepared"
        - listitem:
          - button "Cut the link"
    - button "Try it"
    - button "Other failures…"
    - group:
      - button "Start over"
    - button "Present it"
    - button "Teach with it"
    - button "Test your service"
    - paragraph: The outage is over.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "demo-clustera: the shop returns 200 OK via testdb, served by the database in demo-clustera. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: lag 4 ms."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail over" [disabled]
          - button "Repair" [disabled]
          - button "Break"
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 4m51s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 66s":
            - row "demo-clustera-1 2/2 Running 0 4m19s":
            - row "demo-clustera-2 2/2 Running 0 4m18s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 10 s, then 504 for 19 s, then 200 for 2 s."
        - listitem: "Database in demo-clustera: serving for at least 10 s, then silent for 19 s, then serving for 2 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "demo-clustera" [selected]
      - option "demo-clusterb"
    - button "Refresh"
    - iframe
  - paragraph: 1 attendee sees the shop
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
#   lag 4 ms
# drawn:
#   demo-clustera
#   Shop
#   200
#   504 · 19 s
#   200
#   Database
#   serving
#   silent · 19 s
#   −0:05
#   0:00
#   0:05
#   0:10
#   0:15
#   0:20
#   0:25
#   Start fault
#   End fault
