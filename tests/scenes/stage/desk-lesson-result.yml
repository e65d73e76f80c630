- banner:
  - heading "One lost pod cost 2 seconds." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 40 of 71 before, 2 of 3 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 1 min 29 s shop downtime, all pods lost
    - listitem: 2 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 21 s, then 504 for 1 min 8 s, then 200 for 1 min 11 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 21 s, then silent for 2 min 14 s, then down for 0.7 s, then serving for 3 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 2 s, then 200 for 3 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 2 s, then serving for 2 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   500 · 21 s
#   504 · 1 min 8 s
#   200
#   Database
#   down · 21 s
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
