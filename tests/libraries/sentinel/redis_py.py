"""The same service as clients.mjs, with redis-py."""
import os
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import RedisError, Sentinel
from redis.backoff import NoBackoff
from redis.retry import Retry

addresses = [(host, int(port)) for host, port in (address.split(":") for address in os.environ["REDIS_SENTINELS"].split(","))]
if "ADVISED" in os.environ:
    sentinel = Sentinel(
        addresses,
        socket_timeout=1, retry=Retry(NoBackoff(), 0),
        sentinel_kwargs={"socket_timeout": 0.3, "retry": Retry(NoBackoff(), 0)},
    )
else:
    sentinel = Sentinel(addresses)
client = sentinel.master_for(os.environ["REDIS_SENTINEL_MASTER"])


def log(event: str) -> None:
    with open(os.environ["TRUTH"], "a") as file:
        file.write(f"{time.time() * 1000:.0f} {event}\n")


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        log(f"begin {self.path}")
        result = "ok"
        try:
            client.sadd("orders", self.path)
        except RedisError:
            result = "error"
        log(f"{result} {self.path}")
        self.send_response(200 if result == "ok" else 503)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


log("start -")
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
