"""Three workers in one process that read one queue, beside a page that fills it.

Usage: workers.py blocking|polling|busy|pooled [broken]. If broken, two of the workers end at their first connection error.
"""
import os
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

STYLE = sys.argv[1]
BROKEN = "broken" in sys.argv


def connect(timeout):
    return Redis.from_url(os.environ["REDIS_URL"], socket_timeout=timeout, retry=Retry(NoBackoff(), 0))


web = connect(1.5 if STYLE == "pooled" else 1)


def work(ends_at_an_error):
    redis = web if STYLE == "pooled" else connect(2)
    while True:
        try:
            if STYLE == "polling":
                time.sleep(0 if redis.lpop("jobs") else 0.5)
            elif redis.blpop(["jobs"], timeout=1):
                time.sleep(0.7 if STYLE == "busy" else 0)
        except RedisError:
            if ends_at_an_error:
                return
            time.sleep(0.3)


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            web.rpush("jobs", self.path)
            self.send_response(202)
        except RedisError:
            self.send_response(503)
        self.end_headers()


for number in range(3):
    threading.Thread(target=work, args=[BROKEN and number > 0]).start()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
