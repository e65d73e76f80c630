- banner:
  - heading "Prepared, losing all pods cost no downtime." [level=1]
  - paragraph: "The failover was in place, so another cluster served the shop. Failed requests: 31 of 53 before, 0 of 8 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 1 min 6 s shop downtime, unprepared
    - listitem: 0 s shop downtime, prepared
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 13 s, then 504 for 53 s, then 200 for 46 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 13 s, then silent for 1 min 25 s, then down for 0.1 s, then serving for 13 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 21 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 13 s, then serving for 3 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Cut the link →"
# drawn:
#   Unprepared: demo-clustera
#   Shop
#   200
#   500 · 13 s
#   504 · 53 s
#   200
#   Database
#   down · 13 s
#   silent · 1 min 25 s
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
#   Prepared: demo-clustera
#   Shop
#   200
#   Database
#   down · 13 s
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
#   1:15
#   1:30
#   1:45
