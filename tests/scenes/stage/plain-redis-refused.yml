- banner:
  - heading "Redis is down" [level=1]
  - paragraph: The shop cannot connect to Redis, and fails at once with 500.
  - status: Refresh your phone
  - paragraph: REAL
  - status
- main:
  - list:
    - listitem: "my-redis: the shop returns 500 Error via Redis client. Database: down for 2 s."
- region "History and attendees":
  - list:
    - listitem: "Shop in my-redis: 200 for at least 6 s, then 504 for 6 s, then 500 for 2 s."
    - listitem: "Database in my-redis: serving for at least 6 s, then silent for 6 s, then down for 2 s."
  - paragraph: 1 has not refreshed
  - 'figure "Phones cannot reach this address: 127.0.0.1 :37107 Restart with --room"':
    - strong:
      - text: "Phones cannot reach this address:"
      - code: 127.0.0.1 :37107
    - paragraph: Restart with
    - list:
      - listitem:
        - code: "--room"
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
#   Database
#   −1:00
#   −0:30
#   now
