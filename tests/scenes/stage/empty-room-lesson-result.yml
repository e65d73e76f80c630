- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: Another pod took over, and the lost one returned without a person.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 3 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 6 s, then 500 for 3 s, then 200 for 3 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 4 s, then serving for 2 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for 6 s, then 500 for 1.0 s, then 200 for 2 s."
    - listitem: "Database in demo-clustera: down for 4 s, then serving for 5 s, then down for 0.2 s, then serving for 2 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 3 s
#   200
#   Database
#   serving
#   down · 4 s
#   serving
#   −0:05
#   0:00
#   0:05
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   200
#   500
#   200
#   Database
#   serving
#   serving
#   −0:05
#   0:00
#   0:05
