- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 7 of 16 before, 0 of 2 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 12 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for 11 s, then 500 for 7 s, then 504 for 5 s, then 200 for 18 s."
    - listitem: "Database in demo-clustera: serving for 11 s, then down for 7 s, then silent for 12 s, then down for 0.2 s, then serving for 11 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 1.0 s, then 200 for 6 s."
    - listitem: "Database in demo-clustera: serving for 15 s, then down for 0.2 s, then serving for 6 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Break it again, prepared →"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 7 s
#   504 · 5 s
#   200
#   Database
#   serving
#   down · 7 s
#   silent · 12 s
#   serving
#   −0:05
#   0:00
#   0:05
#   0:10
#   0:15
#   0:20
#   0:25
#   0:30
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
#   0:30
