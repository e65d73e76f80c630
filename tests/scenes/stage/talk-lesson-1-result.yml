- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 32 of 51 before, 0 of 3 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 1 min 6 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 7 s, then 500 for 19 s, then 504 for 47 s, then 200 for 41 s."
    - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 13 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 1 s, then 200 for 6 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 0.3 s, then serving for 7 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Break it again, prepared →"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 19 s
#   504 · 47 s
#   200
#   Database
#   down · 19 s
#   silent · 1 min 15 s
#   serving
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
#   1:15
#   1:30
#   1:45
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
