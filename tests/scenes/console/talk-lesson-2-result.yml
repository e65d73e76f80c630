# header: as in console/start
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Break it again, prepared" [level=2]
      - paragraph:
        - timer "Length of the talk": 2:52
        - text: skip this
      - paragraph:
        - strong: Prepared, losing all pods cost no downtime.
      - paragraph:
        - text: The database was down again, but the shop was not.
        - strong: A failover is cheap if you prepare it.
      - heading "Prepared, losing all pods cost no downtime." [level=2]
      - paragraph: "The failover was in place, so another cluster served the shop. Failed requests: 32 of 51 before, 0 of 6 now."
      - group:
        - 'button "Next: Cut the link"'
        - button "Play it again"
      - paragraph: Press forward (→) to start Cut the link.
      - group: Connect kubectl
      - group: Questions that audiences ask
      - group: Lessons, replay and report
    - button "Other failures…"
    - group:
      - button "Start over"
    - paragraph: Break it again, prepared. Prepared, losing all pods cost no downtime.
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: 1 min 6 s shop downtime, unprepared
        - listitem: 0 s shop downtime, prepared
      - list:
        - listitem: "Shop in demo-clustera: 200 for at least 7 s, then 500 for 19 s, then 504 for 47 s, then 200 for 41 s."
        - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 13 s."
      - list:
        - listitem: "Shop in demo-clustera: 200 for 25 s."
        - listitem: "Database in demo-clustera: serving for 11 s, then down for 10 s, then serving for 4 s."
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
#   Unprepared: demo-clustera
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
#   Prepared: demo-clustera
#   Shop
#   200
#   Database
#   down
#   0:00
#   0:30
#   1:00
#   1:30
