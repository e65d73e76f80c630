- banner:
  - heading "Three things to take home" [level=1]
  - paragraph
  - paragraph: LAB Takeaways
- main:
  - list:
    - listitem: Ready pods are not a working database.
    - listitem: Every call needs a timeout.
    - listitem: The replica has to exist before the outage.
  - list:
    - listitem: 23 s shop downtime in demo-clustera
    - listitem: 12 of 22 requests failed
    - listitem: 0 writes lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 5 s, then 500 for 10 s, then 504 for 12 s, then 200 for 21 s."
    - listitem: "Database in demo-clustera: serving for at least 5 s, then down for 11 s, then silent for 20 s, then serving for 12 s."
- contentinfo:
  - strong: "Next: Lose one pod →"
# drawn:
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
#   Break
#   Fail over
#   Repair
#   Reset
