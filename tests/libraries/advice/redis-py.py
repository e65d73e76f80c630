"""Runs redis-py with its defaults and with DemoApp's advice. Each worker prints "NAME#N START END ok|error" for each request."""
import os
import threading
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry


def work(name, options):
    client = redis.Redis("127.0.0.1", int(os.environ["TESTDB_PORT"]), client_name=name, **options)
    while True:
        start = time.time_ns() // 1_000_000
        try:
            client.incr(name)
            result = "ok"
        except redis.RedisError:
            result = "error"
        os.write(1, f"{name}#{threading.get_native_id()} {start} {time.time_ns() // 1_000_000} {result}\n".encode())
        time.sleep(0.2)


def run(variant, **options):
    threading.Thread(target=work, args=(f"redis-py-{variant}", options)).start()


# The default retry delay is random, and makes about one worker in five late. The slowest counts, so there must be many.
for _ in range(72):
    run("defaults")
run("timeout", socket_timeout=1, retry=Retry(NoBackoff(), 0))
run("reconnect", retry=Retry(NoBackoff(), 0))
# With RESP3 it waits for the response to HELLO before it gives its name.
run("resp3", protocol=3, retry=Retry(NoBackoff(), 0))
