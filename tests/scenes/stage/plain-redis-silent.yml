- banner:
  - heading "Redis is silent" [level=1]
  - paragraph: Redis does not respond, so the shop times out with 504.
  - paragraph: REAL
  - status
- main:
  - list:
    - listitem: "my-redis: the shop returns 504 Timeout via Redis client. Database: silent for 4 s."
- region "History and attendees":
  - list:
    - listitem: "Shop in my-redis: 200 for at least 11 s, then 504 for 4 s."
    - listitem: "Database in my-redis: serving for at least 11 s, then silent for 4 s."
  - paragraph: No attendees yet
  - 'figure "Phones cannot reach this address: 127.0.0.1 :45291 Restart with --room"':
    - strong:
      - text: "Phones cannot reach this address:"
      - code: 127.0.0.1 :45291
    - paragraph: Restart with
    - list:
      - listitem:
        - code: "--room"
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
#   Database
#   serving
#   −1:00
#   −0:30
#   now
