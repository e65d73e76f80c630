- banner:
  - heading "One lost pod cost 5 seconds." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 100 of 165 before, 3 of 4 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 4 min 16 s shop downtime, all pods lost
    - listitem: 5 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 12 s, then 200 for at least 36 s, then 500 for at least 7 s, then 500 for at least 6 s, then 500 for at least 9 s, then 500 for at least 1 min 10 s, then 504 for at least 2 min 35 s, then 504 for at least 0.3 s, then 200 for at least 50 s, then 200 for at least 1 min 41 s."
    - listitem: "Database in demo-clustera: serving for at least 12 s, then serving for at least 35 s, then down for at least 7 s, then down for at least 6 s, then down for at least 9 s, then down for at least 1 min 10 s, then silent for at least 2 min 34 s, then silent for at least 51 s, then silent for at least 1 min 35 s, then down for 0.3 s, then serving for 4 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 6 s, then 500 for 5 s, then 200 for 4 s."
    - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 5 s, then serving for 4 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500
#   504
#   200
#   200
#   Database
#   serving
#   down
#   silent
#   silent
#   silent
#   0:00
#   1:00
#   2:00
#   3:00
#   4:00
#   5:00
#   6:00
#   7:00
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   Database
#   0:00
#   1:00
#   2:00
#   3:00
#   4:00
#   5:00
#   6:00
#   7:00
