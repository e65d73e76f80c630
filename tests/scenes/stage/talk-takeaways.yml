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
    - listitem: 34 s shop downtime in demo-clustera, with the talk's pauses
    - listitem: 17 requests failed
    - listitem: 0 writes lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for 14 s, then 500 for 8 s, then 504 for 26 s, then 200 for 26 s."
    - listitem: "Database in demo-clustera: serving for 14 s, then down for 8 s, then silent for 43 s, then serving for 9 s."
  - paragraph:
    - strong: One page has all this, and the code.
    - text: "Save it from your phone before you leave:"
    - code: shop.example.com /takeaways
# drawn:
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
#   Break
#   Fail over
#   Repair
#   Reset
