# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Lose one pod" [level=2]
      - paragraph:
        - timer "Length of the talk": 2:33
        - text: skip this
      - paragraph:
        - strong: One lost pod cost 1 second.
      - paragraph:
        - text: Losing one pod is routine, and
        - strong: nobody had to do anything
        - text: . A quorum is there for this.
      - heading "One lost pod cost 1 second." [level=2]
      - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 32 of 51 before, 0 of 3 now."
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
        - listitem: 1 min 6 s shop downtime, all pods lost
        - listitem: 1 s shop downtime, one pod lost
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 7 s, then 500 for 19 s, then 504 for 47 s, then 200 for 41 s."
        - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 13 s."
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 1 s, then 200 for 6 s."
        - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 0.3 s, then serving for 7 s."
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
#   500 · 19 s
#   504 · 47 s
#   200
#   Database
#   down · 19 s
#   silent · 1 min 15 s
#   serving
#   0:00
#   0:30
#   1:00
#   1:30
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   Database
#   0:00
#   0:30
#   1:00
#   1:30
