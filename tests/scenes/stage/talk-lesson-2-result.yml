- banner:
  - heading "Prepared, losing all pods cost no downtime." [level=1]
  - paragraph: "The failover was in place, so another cluster served the shop. Failed requests: 11 of 23 before, 0 of 11 now."
  - paragraph: LAB Lesson
  - status
- main:
  - list:
    - listitem: 24 s shop downtime, unprepared
    - listitem: 0 s shop downtime, prepared
  - list:
    - listitem: "Shop in demo-clustera, over 51 s: 200 for at least 5 s, then 500 for 12 s, then 504 for 11 s, then 200 for 22 s."
    - listitem: "Database in demo-clustera, over 51 s: serving for at least 5 s, then down for 12 s, then silent for 21 s, then down for 0.2 s, then serving for 11 s."
  - list:
    - listitem: "Shop in demo-clustera, over 51 s: 200 for at least 28 s."
    - listitem: "Database in demo-clustera, over 51 s: serving for at least 6 s, then down for 15 s, then serving for 7 s."
- contentinfo:
  - text: ← Takeaways
  - strong: "Next: Cut the link →"
# drawn: Unprepared: demo-clustera | Shop | 200 | 500 · 12 s | 504 · 11 s | 200 | Database | serving | down · 12 s | silent · 21 s | serving | 0:00 | 0:15 | 0:30 | 0:45
# drawn: Prepared: demo-clustera | Shop | 200 | Database | serving | down · 15 s | serving | 0:00 | 0:15 | 0:30 | 0:45
