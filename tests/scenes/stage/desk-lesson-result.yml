- banner:
  - heading "One lost pod cost 2 seconds." [level=1]
  - paragraph: Another pod took over, and the lost one returned without a person.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 46 s shop downtime, all pods lost
    - listitem: 2 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera, over 2 min 3 s: 200 for at least 6 s, then 500 for 27 s, then 504 for 19 s, then 200 for 1 min 11 s."
    - listitem: "Database in demo-clustera, over 2 min 3 s: serving for at least 6 s, then down for 26 s, then silent for 1 min 26 s, then down for 0.4 s, then serving for 3 s."
  - list:
    - listitem: "Shop in demo-clustera, over 2 min 3 s: 200 for at least 5 s, then 500 for 1 s, then 200 for 9 s."
    - listitem: "Database in demo-clustera, over 2 min 3 s: serving for at least 5 s, then down for 1 s, then serving for 9 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn: All pods lost: demo-clustera | Shop | 200 | 500 · 27 s | 504 · 19 s | 200 | Database | down · 26 s | silent · 1 min 26 s | 0:00 | 0:15 | 0:30 | 0:45 | 1:00 | 1:15 | 1:30 | 1:45
# drawn: One pod lost: demo-clustera | Shop | 200 | 200 | Database | serving | 0:00 | 0:15 | 0:30 | 0:45 | 1:00 | 1:15 | 1:30 | 1:45
