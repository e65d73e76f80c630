- banner:
  - heading "Prepared, losing all pods cost no downtime." [level=1]
  - paragraph: "The failover was in place, so another cluster served the shop. Failed requests: 12 of 22 before, 0 of 7 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 23 s shop downtime, unprepared
    - listitem: 0 s shop downtime, prepared
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 10 s, then 504 for 12 s, then 200 for 21 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 11 s, then silent for 20 s, then serving for 12 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 18 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 10 s, then serving for 2 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Cut the link →"
# drawn:
#   Unprepared: demo-clustera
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
#   Prepared: demo-clustera
#   Shop
#   200
#   Database
#   serving
#   down · 10 s
#   0:00
#   0:15
#   0:30
