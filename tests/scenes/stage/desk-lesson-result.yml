- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 26 of 40 before, 0 of 5 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 53 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 6 s, then 500 for 16 s, then 504 for 36 s, then 200 for 30 s."
    - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 16 s, then silent for 1 min 3 s, then down for 0.1 s, then serving for 2 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 0.7 s, then 200 for 8 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 0.8 s, then serving for 7 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 16 s
#   504 · 36 s
#   200
#   Database
#   serving
#   down · 16 s
#   silent · 1 min 3 s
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
#   200
#   Database
#   serving
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
#   1:15
