"""A service whose calls to Redis have no timeout: a page, or a loop without a page."""
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

redis = Redis.from_url(os.environ["REDIS_URL"], socket_timeout=None, retry=Retry(NoBackoff(), 0))


def count():
    try:
        redis.incr("visits")
    except RedisError:
        return 503
    return 200


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(count())
        self.end_headers()


if sys.argv[1] == "page":
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
while True:
    count()
    time.sleep(0.1)
