# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - paragraph:
        - text: The outage
        - link "Replay":
          - /url: /replay/20270109-033737-demo-clustera
        - link "Report":
          - /url: /report/20270109-033737-demo-clustera
      - list "Outline":
        - listitem:
          - button "✓ Back to the ending"
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "✓ Lose one pod" [expanded]
          - heading "One lost pod cost 3 seconds." [level=2]
          - paragraph: Another pod took over, and the lost one returned without a person.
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
    - paragraph: One lost pod cost 3 seconds.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: 1 min 31 s shop downtime, all pods lost
        - listitem: 3 s shop downtime, one pod lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 13 s, then 500 for at least 32 s, then 500 for at least 10 s, then 504 for 47 s, then 200 for 26 s."
        - listitem: "Database in demo-clustera: serving for at least 10 s, then down for at least 35 s, then down for at least 13 s, then silent for 1 min 2 s, then down for 0.3 s, then serving for 7 s."
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 6 s, then 500 for 3 s, then 200 for 5 s."
        - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 3 s, then serving for 4 s."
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
#   All pods lost: demo-clustera
#   Shop
#   200
#   500
#   500
#   504 · 47 s
#   200
#   Database
#   down
#   down
#   silent · 1 min 2 s
#   0:00
#   0:30
#   1:00
#   1:30
#   2:00
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   Database
#   0:00
#   0:30
#   1:00
#   1:30
#   2:00
