"""POST /orders/ID queues an order for packer.py, and answers 202 only when Redis has it."""
import os
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

redis = Redis.from_url(os.environ["REDIS_URL"], socket_timeout=1, socket_connect_timeout=1, retry=Retry(NoBackoff(), 0))


class Orders(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        try:
            redis.rpush("orders", self.path.removeprefix("/orders/"))
        except RedisError:
            self.send_error(HTTPStatus.SERVICE_UNAVAILABLE)
            return
        self.send_response(HTTPStatus.ACCEPTED)
        self.end_headers()

    def log_request(self, *_: object) -> None:
        """Leaves the output to the worker."""


ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", "5000"))), Orders).serve_forever()
