- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 8 of 13 before, 0 of 1 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 15 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 8 s, then 504 for 7 s, then 200 for 12 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 8 s, then silent for 17 s, then down for 0.1 s, then serving for 1 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 0.2 s, then 200 for 2 s."
    - listitem: "Database in demo-clustera: serving for 12 s, then down for 0.2 s, then serving for 2 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 8 s
#   504 · 7 s
#   200
#   Database
#   serving
#   down · 8 s
#   silent · 17 s
#   −0:05
#   0:00
#   0:05
#   0:10
#   0:15
#   0:20
#   0:25
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   200
#   200
#   Database
#   serving
#   serving
#   −0:05
#   0:00
#   0:05
#   0:10
#   0:15
#   0:20
#   0:25
