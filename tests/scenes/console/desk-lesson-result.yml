# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph:
        - text: The outage
        - link "Replay":
          - /url: /replay/20270110-135711-demo-clustera
        - link "Report":
          - /url: /report/20270110-135711-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ Back to the ending"
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "✓ Lose one pod" [expanded]
          - heading "One lost pod cost 2 seconds." [level=2]
          - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 40 of 71 before, 2 of 3 now."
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
    - paragraph: One lost pod cost 2 seconds.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: 1 min 29 s shop downtime, all pods lost
        - listitem: 2 s shop downtime, one pod lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 21 s, then 504 for 1 min 8 s, then 200 for 1 min 11 s."
        - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 21 s, then silent for 2 min 14 s, then down for 0.7 s, then serving for 3 s."
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 2 s, then 200 for 3 s."
        - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 2 s, then serving for 2 s."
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
#   500 · 21 s
#   504 · 1 min 8 s
#   200
#   Database
#   down
#   silent · 2 min 14 s
#   0:00
#   0:30
#   1:00
#   1:30
#   2:00
#   2:30
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   Database
#   0:00
#   0:30
#   1:00
#   1:30
#   2:00
#   2:30
