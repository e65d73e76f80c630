"""A sound service in shapes that the test has misjudged. The first argument names the shape."""

import os
import subprocess
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis

SHAPE = sys.argv[1]
open_until = 0.0


def ask(*command):
    with redis.Redis.from_url(os.environ["REDIS_URL"], socket_timeout=1, socket_connect_timeout=1) as client:
        return client.execute_command(*command)


class Shop(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(self.serve() if time.time() > open_until else 503)
        self.end_headers()

    def serve(self):
        global open_until
        try:
            if self.path.endswith("products"):
                ask("GET", "products")
                time.sleep(0.1)
            else:
                ask("INCR", "visits")
            return 404 if SHAPE == "migration" and not ask("GET", "products") else 200
        except redis.RedisError:
            open_until = time.time() + 30 if SHAPE == "breaker" else 0
            return 500


if SHAPE == "migration" and not os.path.exists(sys.argv[2]):
    ask("SET", "products", "kettle")
    open(sys.argv[2], "w").close()
elif SHAPE == "reseed":
    ask("RPUSH", "stock", "kettle")
elif SHAPE == "lazy" and not ask("EXISTS", "products"):
    ask("SET", "products", "kettle")

if SHAPE == "seed" and not ask("SETNX", "products", "kettle"):
    sys.exit("The database is seeded already.")
elif SHAPE == "worker":
    try:
        while True:
            ask("LPOP", "jobs")
            time.sleep(0.2)
    except redis.RedisError:
        threading.Event().wait()
elif SHAPE == "daemon":
    # Like Docker, it runs outside the test's processes, and stops the service 10 s after its client has gone.
    while True:
        with open(sys.argv[2]) as client:
            url, port = client.readline().split()
            service = subprocess.Popen([sys.executable, __file__, "plain"], env={**os.environ, "REDIS_URL": url, "PORT": port})
            client.read()
        time.sleep(10)
        service.kill()
        service.wait()
else:
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Shop).serve_forever()
