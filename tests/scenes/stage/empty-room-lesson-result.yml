- banner:
  - heading "One lost pod cost 3 seconds." [level=1]
  - paragraph: Another pod took over, and the lost one returned without a person.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 1 min 31 s shop downtime, all pods lost
    - listitem: 3 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 13 s, then 500 for at least 32 s, then 500 for at least 10 s, then 504 for 47 s, then 200 for 26 s."
    - listitem: "Database in demo-clustera: serving for at least 10 s, then down for at least 35 s, then down for at least 13 s, then silent for 1 min 2 s, then down for 0.3 s, then serving for 7 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 6 s, then 500 for 3 s, then 200 for 5 s."
    - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 3 s, then serving for 4 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500
#   500
#   504 · 47 s
#   200
#   Database
#   serving
#   down
#   down
#   silent · 1 min 2 s
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
#   1:15
#   1:30
#   1:45
#   2:00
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
#   1:15
#   1:30
#   1:45
#   2:00
