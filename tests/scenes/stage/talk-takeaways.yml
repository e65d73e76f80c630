- banner:
  - heading "Three things to take home" [level=1]
  - paragraph
  - paragraph: LAB Takeaways
- main:
  - list:
    - listitem: Ready pods are not a working database.
    - listitem: Every call needs a short timeout.
    - listitem: A failover needs a second copy, and a client that reconnects.
  - list:
    - listitem: 1 min 6 s shop downtime in demo-clustera, with the talk's pauses
    - listitem: 32 requests failed
    - listitem: 0 writes lost
  - list:
    - listitem: "Shop in demo-clustera: 200 for at least 7 s, then 500 for 19 s, then 504 for 47 s, then 200 for 41 s."
    - listitem: "Database in demo-clustera: serving for at least 6 s, then down for 19 s, then silent for 1 min 15 s, then down for 0.3 s, then serving for 13 s."
  - paragraph:
    - strong: One page has all this, and the code.
    - text: "Save it from your phone before you leave:"
    - code: shop.example.com /takeaways
# drawn:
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
#   Break
#   Fail over
#   Repair
#   Reset
