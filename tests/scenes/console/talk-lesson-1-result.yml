# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Lose one pod" [level=2]
      - paragraph:
        - timer "Length of the talk": 1:20
        - text: skip this
      - paragraph:
        - strong: One lost pod cost 1 second.
      - paragraph:
        - text: Losing one pod is routine, and
        - strong: nobody had to do anything
        - text: . A quorum is there for this.
      - heading "One lost pod cost 1 second." [level=2]
      - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 17 of 28 before, 0 of 3 now."
      - group:
        - 'button "Next: Break it again, prepared"'
        - button "Play it again"
      - paragraph: Press forward (→) to start Break it again, prepared.
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Lose one pod. One lost pod cost 1 second.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: 34 s shop downtime, all pods lost
        - listitem: 1 s shop downtime, one pod lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for 14 s, then 500 for 8 s, then 504 for 26 s, then 200 for 26 s."
        - listitem: "Database in demo-clustera: serving for 14 s, then down for 8 s, then silent for 43 s, then serving for 9 s."
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 0.2 s, then 200 for 5 s."
        - listitem: "Database in demo-clustera: serving for 14 s, then down for 0.2 s, then serving for 5 s."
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
#   500 · 8 s
#   504 · 26 s
#   200
#   Database
#   down
#   silent · 43 s
#   serving
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   200
#   200
#   Database
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
