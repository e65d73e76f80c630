# header: as in console/start
#   without - text: LAB
#   without - group:
#   without - button "Emergency stop"
#   without - tab "kubectl"
#   without - tab "Routes"
#   with - text: REAL
- main:
  - region "Guide":
    - group "The guide's text":
      - heading "Redis is down" [level=2]
      - paragraph: The shop cannot connect to Redis, and fails at once with 500.
      - heading "Cause an outage yourself" [level=2]
      - paragraph:
        - text: The shop runs on your Redis at
        - code: 127.0.0.1:…
        - text: . An outage also hits that server's other clients.
      - 'heading "Stop it: the shop shows 500" [level=3]'
      - paragraph:
        - text: Run
        - code: docker stop NAME
        - text: or
        - code: kill PID
        - text: . To end the outage, start the server again.
      - 'heading "Pause it: the shop shows 504" [level=3]'
      - paragraph:
        - text: Run
        - code: docker pause NAME
        - text: or
        - code: kill -STOP PID
        - text: . To end the outage, run
        - code: docker unpause NAME
        - text: or
        - code: kill -CONT PID
        - text: .
      - paragraph:
        - text: The shop returns by itself.
        - link "The report":
          - /url: /report
        - text: then has the outage in figures.
    - paragraph: Redis is down
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "my-redis: the shop returns 500 Error via Redis client. Database: down for 2 s."
      - group "my-redis":
        - link "Open shop":
          - /url: /sites/my-redis
          - text: Shop
        - group
      - list:
        - listitem: "Shop in my-redis: 200 for at least 6 s, then 504 for 6 s, then 500 for 2 s."
        - listitem: "Database in my-redis: serving for at least 6 s, then silent for 6 s, then down for 2 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "my-redis" [selected]
    - button "Refresh"
    - iframe
  - paragraph: 1 has not refreshed
  - group:
    - text: Auto-refresh phones
    - combobox "Auto-refresh phones":
      - option "off" [selected]
      - option "every second"
      - option "every 2 s"
      - option "every 5 s"
      - option "every 10 s"
      - option "every 30 s"
# drawn:
#   my-redis
#   Shop
#   500 Error
#   for 2 s
#   Redis client
#   Database
#   down for 2 s
#   Your Redis server
#   refused
# drawn:
#   my-redis
#   Shop
#   200
#   504
#   Database
#   serving
#   silent
#   −1:00
#   −0:45
#   −0:30
#   −0:15
#   now
