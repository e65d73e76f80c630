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
      - heading "Redis is silent" [level=2]
      - paragraph: Redis does not respond, so the shop times out with 504.
      - paragraph: How long does a plain Redis client wait?
      - group:
        - button "Try a plain client"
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
    - paragraph: Redis is silent
  - region "Live state":
    - tabpanel "Overview":
      - list:
        - listitem: "my-redis: the shop returns 504 Timeout via Redis client. Database: silent for 4 s."
      - group "my-redis":
        - link "Open shop":
          - /url: /sites/my-redis
          - text: Shop
        - group
      - list:
        - listitem: "Shop in my-redis: 200 for at least 11 s, then 504 for 4 s."
        - listitem: "Database in my-redis: serving for at least 11 s, then silent for 4 s."
  - region "The shop's page":
    - combobox "The shop of":
      - option "my-redis" [selected]
    - button "Refresh"
    - iframe
  - paragraph: No attendees yet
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
#   504 Timeout
#   for 4 s
#   Redis client
#   Database
#   silent for 4 s
#   Your Redis server
#   no response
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
