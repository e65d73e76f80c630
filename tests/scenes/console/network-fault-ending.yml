# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph:
        - text: The outage
        - link "Replay":
          - /url: /replay/20270109-061121-demo-clustera
        - link "Report":
          - /url: /report/20270109-061121-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ The ending" [expanded]
          - heading "The outage is over." [level=2]
          - paragraph: The network fault in demo-clustera has ended. Nothing had to be repaired.
          - list:
            - listitem: 9 s shop downtime
            - listitem: 4 of 6 requests failed
            - listitem: 0 writes lost
          - paragraph:
            - link "Your page to take home":
              - /url: /takeaways
            - button "Go deeper with kubectl"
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
        - listitem: "Replication between demo-clustera and demo-clusterb: active."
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
            - row "demo-clustera 3 7.22.0-28 Running Valid 118s":
      - paragraph: "$ kubectl get pods # only the database's pods"
      - region "The pods of the outage's cluster":
        - table:
          - rowgroup:
            - row "NAME READY STATUS RESTARTS AGE":
          - rowgroup:
            - row "demo-clustera-0 2/2 Running 0 28s":
            - row "demo-clustera-1 2/2 Running 0 104s":
            - row "demo-clustera-2 2/2 Running 0 103s":
      - list:
        - listitem: "Shop in demo-clustera: 200 for 14 s, then 504 for 9 s, then 200 for 2 s."
        - listitem: "Database in demo-clustera: serving for 16 s, then silent for 7 s, then serving for 1 s."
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
#   active
# drawn:
#   demo-clustera
#   Shop
#   200
#   504 · 9 s
#   200
#   Database
#   serving
#   silent · 7 s
#   serving
#   −0:05
#   0:00
#   0:05
#   0:10
#   Start fault
#   End fault
