- banner:
  - heading "Prepared, losing all pods cost no downtime." [level=1]
  - paragraph: "The failover was in place, so another cluster served the shop. Failed requests: 17 of 28 before, 0 of 5 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 34 s shop downtime, unprepared
    - listitem: 0 s shop downtime, prepared
  - list:
    - listitem: "Shop in demo-clustera: 200 for 14 s, then 500 for 8 s, then 504 for 26 s, then 200 for 26 s."
    - listitem: "Database in demo-clustera: serving for 14 s, then down for 8 s, then silent for 43 s, then serving for 9 s."
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 16 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 8 s, then serving for 2 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Cut the link →"
# drawn:
#   Unprepared: demo-clustera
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
#   Prepared: demo-clustera
#   Shop
#   200
#   Database
#   serving
#   down · 8 s
#   0:00
#   0:15
#   0:30
#   0:45
#   1:00
