- banner:
  - heading "Prepared, losing all pods cost no downtime." [level=1]
  - paragraph: "The failover was in place, so another cluster served the shop. Failed requests: 7 of 16 before, 0 of 5 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 12 s shop downtime, unprepared
    - listitem: 0 s shop downtime, prepared
  - list:
    - listitem: "Shop in demo-clustera: 200 for 11 s, then 500 for 7 s, then 504 for 5 s, then 200 for 18 s."
    - listitem: "Database in demo-clustera: serving for 11 s, then down for 7 s, then silent for 12 s, then down for 0.2 s, then serving for 11 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for 20 s."
    - listitem: "Database in demo-clustera: serving for 9 s, then down for 6 s, then serving for 4 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Cut the link →"
# drawn:
#   Unprepared: demo-clustera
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
#   Prepared: demo-clustera
#   Shop
#   200
#   Database
#   serving
#   down · 6 s
#   serving
#   −0:05
#   0:00
#   0:05
#   0:10
#   0:15
#   0:20
#   0:25
#   0:30
