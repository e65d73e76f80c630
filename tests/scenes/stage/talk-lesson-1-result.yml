- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 12 of 22 before, 0 of 4 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 23 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 10 s, then 504 for 12 s, then 200 for 21 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 11 s, then silent for 20 s, then serving for 12 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 0.2 s, then 200 for 7 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 0.2 s, then serving for 7 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Break it again, prepared →"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 10 s
#   504 · 12 s
#   200
#   Database
#   serving
#   down · 11 s
#   silent · 20 s
#   serving
#   0:00
#   0:15
#   0:30
# drawn:
#   One pod lost: demo-clustera
#   Shop
#   200
#   200
#   Database
#   serving
#   serving
#   0:00
#   0:15
#   0:30
