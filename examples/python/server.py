import json
import os
import sys
import time
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from redis import ReadOnlyError, Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

URLS = os.environ.get("REDIS_URLS", "redis://127.0.0.1:11069,redis://127.0.0.1:12069").split(",")
RESILIENT = "--resilient" in sys.argv


def is_healthy(client: Redis) -> bool:
    try:
        return bool(client.ping())
    except RedisError:
        return False


def use_first_healthy(clients: list[Redis]) -> None:
    global active
    while True:
        active = next(filter(is_healthy, clients), clients[0])
        time.sleep(0.25)


if RESILIENT:
    # A timeout closes the connection, and the next command opens a new one. Each retry would wait that long again.
    clusters = [Redis.from_url(url, socket_timeout=1, socket_connect_timeout=1, retry=Retry(NoBackoff(), 0)) for url in URLS]
    active = clusters[0]
    Thread(target=use_first_healthy, args=[clusters], daemon=True).start()
else:
    active = Redis.from_url(URLS[0])


class Cart(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        if self.path != "/cart":
            self.send_error(HTTPStatus.NOT_FOUND)
            return
        redis = active
        try:
            kettles = redis.hincrby("cart", "kettles")
        except RedisError as error:
            if RESILIENT and isinstance(error, ReadOnlyError):
                # After a failover, old connections may lead to a replica.
                redis.connection_pool.disconnect(inuse_connections=False)
            self.send_error(HTTPStatus.SERVICE_UNAVAILABLE)
            return
        self.send_response(HTTPStatus.OK)
        self.end_headers()
        self.wfile.write(json.dumps({"kettles": kettles}).encode())


ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", "5000"))), Cart).serve_forever()
