- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 17 of 28 before, 0 of 3 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 34 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for 14 s, then 500 for 8 s, then 504 for 26 s, then 200 for 26 s."
    - listitem: "Database in demo-clustera: serving for 14 s, then down for 8 s, then silent for 43 s, then serving for 9 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 0.2 s, then 200 for 5 s."
    - listitem: "Database in demo-clustera: serving for 14 s, then down for 0.2 s, then serving for 5 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Break it again, prepared →"
# drawn:
#   All pods lost: demo-clustera
#   Shop
#   200
#   500 · 8 s
#   504 · 26 s
#   200
#   Database
#   serving
#   down · 8 s
#   silent · 43 s
#   serving
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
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
#   0:45
#   1:00
