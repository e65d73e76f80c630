# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph:
        - text: The outage
        - link "Replay":
          - /url: /replay/20270109-033220-demo-clustera
        - link "Report":
          - /url: /report/20270109-033220-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ Back to the ending"
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "✓ Lose one pod" [expanded]
          - heading "One lost pod cost 5 seconds." [level=2]
          - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 100 of 165 before, 3 of 4 now."
          - group:
            - 'button "Next: Break it again, prepared"'
            - button "Play it again"
          - group: Connect kubectl
        - listitem:
          - button "Break it again, prepared" [expanded]
          - paragraph: The failover is set up first. Then all database pods are deleted, and repaired.
        - listitem:
          - button "Cut the link"
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: One lost pod cost 5 seconds.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: 4 min 16 s shop downtime, all pods lost
        - listitem: 5 s shop downtime, one pod lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 12 s, then 200 for at least 36 s, then 500 for at least 7 s, then 500 for at least 6 s, then 500 for at least 9 s, then 500 for at least 1 min 10 s, then 504 for at least 2 min 35 s, then 504 for at least 0.3 s, then 200 for at least 50 s, then 200 for at least 1 min 41 s."
        - listitem: "Database in demo-clustera: serving for at least 12 s, then serving for at least 35 s, then down for at least 7 s, then down for at least 6 s, then down for at least 9 s, then down for at least 1 min 10 s, then silent for at least 2 min 34 s, then silent for at least 51 s, then silent for at least 1 min 35 s, then down for 0.3 s, then serving for 4 s."
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 6 s, then 500 for 5 s, then 200 for 4 s."
        - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 5 s, then serving for 4 s."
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
#   All pods lost: demo-clustera
#   Shop
#   200
#   500
#   504
#   200
#   200
#   Database
#   down
#   silent
#   silent
#   silent
#   0:00
#   2:00
#   4:00
#   6:00
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   Database
#   0:00
#   2:00
#   4:00
#   6:00
