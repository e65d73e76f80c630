- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 21 of 34 before, 0 of 1 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 39 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 9 s, then 504 for 30 s, then 200 for 27 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 10 s, then silent for 54 s, then down for 0.1 s, then serving for 2 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 0.0 s, then 200 for 2 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 0.4 s, then serving for 1 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 9 s
#   504 · 30 s
#   200
#   Database
#   serving
#   down · 10 s
#   silent · 54 s
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   200
#   Database
#   serving
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
