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
          - button "✓ Back to the ending"
      - paragraph: Lessons
      - list "Lessons":
        - listitem:
          - button "✓ Lose one pod" [expanded]
          - heading "One lost pod cost 1 second." [level=2]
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
    - paragraph: One lost pod cost 1 second.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: 37 s shop downtime, all pods lost
        - listitem: 1 s shop downtime, one pod lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 22 s, then 500 for 18 s, then 504 for 19 s, then 200 for 31 s."
        - listitem: "Database in demo-clustera: serving for at least 22 s, then down for 19 s, then silent for 40 s, then down for 2 s, then serving for 7 s."
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 1 s, then 200 for 3 s."
        - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 1 s, then serving for 2 s."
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
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   200
#   Database
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
#   1:15
