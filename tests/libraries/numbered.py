"""Stores each order under the next number. With "resets", it counts from 1 again after an error, and so overwrites its first orders."""

import itertools
import os
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

OPTIONS = {"socket_timeout": 0.5, "socket_connect_timeout": 0.5, "retry": Retry(NoBackoff(), 0)}
numbers = itertools.count(1)


def connect():
    if not os.environ.get("REDIS_SENTINELS"):
        return redis.Redis.from_url(os.environ["REDIS_URL"], **OPTIONS)
    addresses = [address.split(":") for address in os.environ["REDIS_SENTINELS"].split(",")]
    sentinels = redis.Sentinel([(host, int(port)) for host, port in addresses], sentinel_kwargs=OPTIONS, **OPTIONS)
    return sentinels.master_for(os.environ["REDIS_SENTINEL_MASTER"])


class Shop(BaseHTTPRequestHandler):
    def do_POST(self):
        global numbers
        try:
            client.set(f"order:{next(numbers)}", self.path)
            self.send_response(200)
        except redis.RedisError:
            numbers = itertools.count(1) if sys.argv[1] == "resets" else numbers
            self.send_response(503)
        self.end_headers()


client = connect()
ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Shop).serve_forever()
