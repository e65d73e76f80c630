# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph:
        - text: The outage
        - link "Replay":
          - /url: /replay/20270110-140439-demo-clustera
        - link "Report":
          - /url: /report/20270110-140439-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ The ending" [expanded]
          - heading "The outage is over." [level=2]
          - paragraph: "A short timeout and a circuit breaker made the error fast: 0.2 ms instead of 5.4 s."
          - paragraph:
            - button "Go deeper with kubectl"
          - group:
            - link "Open your page to take home":
              - /url: /takeaways
          - group:
            - 'button "Next: Lose one pod"'
          - group: Connect kubectl
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "Lose one pod" [expanded]
          - paragraph: It first undoes the failover. One database pod is deleted. The others keep the quorum, and it returns without a person.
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
        - listitem: "demo-clustera: the shop returns 200 OK via testdb-federated, served by the database in demo-clustera and demo-clusterb. The Service has 2 endpoints. Database: repaired, serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "demo-clusterb: the shop returns 200 OK via testdb, served by the database in demo-clusterb. The Service has 1 endpoint. Database: serving. 3 of 3 pods ready, quorum. Redis Enterprise cluster (rec): Running."
        - listitem: "Replication between demo-clustera and demo-clusterb: resynced."
      - group "demo-clustera":
        - link "Open shop":
          - /url: /sites/demo-clustera
          - text: Shop
        - group:
          - button "Fail back"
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
      - region "Takeaways":
        - list:
          - listitem: Ready pods are not a working database.
          - listitem: Every call needs a short timeout.
          - listitem: A failover needs a second copy, and a client that reconnects.
        - list:
          - listitem: 37 s shop downtime
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 22 s, then 500 for 18 s, then 504 for 19 s, then 200 for 31 s."
        - listitem: "Database in demo-clustera: serving for at least 22 s, then down for 19 s, then silent for 40 s, then down for 2 s, then serving for 7 s."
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
#   200 OK
#   Service
#   testdb-federated
#   2 endpoints
#   Database
#   repaired, serving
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
#   resynced
# drawn:
#   demo-clustera
#   Shop
#   200
#   500 · 18 s
#   504 · 19 s
#   200
#   Database
#   serving
#   down · 19 s
#   silent · 40 s
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
#   1:15
#   Break
#   Fail over
#   Repair
