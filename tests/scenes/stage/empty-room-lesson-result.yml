- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: Another pod took over, and the lost one returned without a person.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 37 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 22 s, then 500 for 18 s, then 504 for 19 s, then 200 for 31 s."
    - listitem: "Database in demo-clustera: serving for at least 22 s, then down for 19 s, then silent for 40 s, then down for 2 s, then serving for 7 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 1 s, then 200 for 3 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 1 s, then serving for 2 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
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
#   serving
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
