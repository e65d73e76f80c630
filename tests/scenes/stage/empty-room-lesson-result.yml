- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: Another pod took over, and the lost one returned without a person.
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 9 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera, over 19 s: 200 for at least 5 s, then 500 for 6 s, then 504 for 2 s, then 200 for 5 s."
    - listitem: "Database in demo-clustera, over 19 s: serving for at least 5 s, then down for 6 s, then silent for 4 s, then down for 0.3 s, then serving for 2 s."
  - list:
    - listitem: "Shop in demo-clustera, over 19 s: 200 for 14 s, then 500 for 0.5 s, then 200 for 3 s."
    - listitem: "Database in demo-clustera, over 19 s: serving for 11 s, then down for 0.6 s, then serving for 2 s."
- contentinfo:
  - strong: "Next: Break it again, prepared"
# drawn: All pods lost: demo-clustera | Shop | 200 | 500 · 6 s | 504 · 2 s | 200 | Database | serving | down · 6 s | silent · 4 s | serving | −0:05 | 0:00 | 0:05 | 0:10
# drawn: One pod lost: demo-clustera | Shop | 200 | 200 | Database | serving | serving | −0:05 | 0:00 | 0:05 | 0:10
