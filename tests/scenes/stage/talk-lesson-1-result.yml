- banner:
  - heading "One lost pod cost 1 second." [level=1]
  - paragraph: "Another pod took over, and the lost one returned without a person. Failed requests: 11 of 23 before, 0 of 5 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 24 s shop downtime, all pods lost
    - listitem: 1 s shop downtime, one pod lost
  - list:
    - listitem: "Shop in demo-clustera, over 51 s: 200 for at least 5 s, then 500 for 12 s, then 504 for 11 s, then 200 for 22 s."
    - listitem: "Database in demo-clustera, over 51 s: serving for at least 5 s, then down for 12 s, then silent for 21 s, then down for 0.2 s, then serving for 11 s."
  - list:
    - listitem: "Shop in demo-clustera, over 51 s: 200 for at least 17 s."
    - listitem: "Database in demo-clustera, over 51 s: serving for at least 5 s, then down for 0.5 s, then serving for 11 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Break it again, prepared →"
# drawn: All pods lost: demo-clustera | Shop | 200 | 500 · 12 s | 504 · 11 s | 200 | Database | serving | down · 12 s | silent · 21 s | serving | 0:00 | 0:15 | 0:30 | 0:45
# drawn: One pod lost: demo-clustera | Shop | 200 | Database | serving | serving | 0:00 | 0:15 | 0:30 | 0:45
