"""Small applications for the rules of "demoapp test": verdicts.py NAME [broken]. Each is sound, unless it is started as broken."""
import contextlib
import itertools
import os
import socket
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import Redis, RedisError, ResponseError
from redis.backoff import NoBackoff
from redis.retry import Retry

BROKEN = "broken" in sys.argv


def connect(timeout=1, **options):
    return Redis.from_url(os.environ["REDIS_URL"], socket_timeout=timeout, retry=Retry(NoBackoff(), 0), **options)


client = connect()


def start(work, *arguments):
    threading.Thread(target=work, args=arguments).start()


def repeat(step, pause, gives_up=False):
    while True:
        try:
            step()
            time.sleep(pause)
        except RedisError:
            if gives_up:
                return
            time.sleep(max(pause, 0.2))


def serve(page):
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            try:
                status = page(self.path)
            except RedisError:
                status = 503
            self.send_response(status)
            self.end_headers()

        def log_message(self, *_):
            pass

    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Handler).serve_forever()


def push(path):
    client.rpush("jobs", path)
    return 200


def busy_worker():
    """It blocks only when the list is empty, and needs longer for the backlog of an outage than the test waits."""
    began, sent, jobs = time.monotonic(), 0, connect(1.5)

    def produce():
        nonlocal sent
        if due := int((time.monotonic() - began) / 0.5) - sent:
            client.rpush("jobs", *["job"] * due)
            sent += due

    def work():
        if jobs.lpop("jobs") or jobs.blpop("jobs", 0.5):
            time.sleep(0.4)

    start(repeat, produce, 0.05)
    repeat(work, 0, gives_up=BROKEN)


def polling_worker():
    jobs = connect()
    start(repeat, lambda: jobs.lpop("jobs", 100), 3, BROKEN)
    serve(push)


def rare_cleanup():
    start(repeat, lambda: client.delete("expired"), 7)
    serve(push)


def wrong_type():
    client.set("mail", "text")
    start(repeat, lambda: client.blpop("mail", 1), 0)
    serve(push)


def consumer_group():
    def create():
        client.xgroup_create("orders", "packers", mkstream=True)

    def read():
        try:
            client.xreadgroup("packers", "one", {"orders": ">"}, block=500)
        except ResponseError:
            if BROKEN:
                raise
            create()

    create()
    repeat(read, 0)


def sleeper():
    """It sleeps between its timeout and closing the socket. The broken one has no timeout."""
    while True:
        with contextlib.suppress(OSError), socket.create_connection((os.environ["REDIS_HOST"], os.environ["REDIS_PORT"])) as link:
            link.settimeout(None if BROKEN else 1)
            try:
                link.sendall(b"LPOP jobs\r\n")
                link.recv(100)
            except TimeoutError:
                time.sleep(2)
        time.sleep(0.2)


def tracking():
    connections = itertools.count()

    def on_connect(connection):
        connection.on_connect()
        if next(connections) == 0 or not BROKEN:
            connection.send_command("CLIENT", "TRACKING", "ON")
            connection.read_response()

    tracked = connect(redis_connect_func=on_connect)
    repeat(lambda: tracked.get("price"), 0.2)


def store():
    """The broken one answers before Redis has the write."""
    def push_quietly(path):
        with contextlib.suppress(RedisError):
            push(path)

    def accept(path):
        start(push_quietly, path)
        return 202

    serve(accept if BROKEN else push)


def outbox():
    """It writes a failed request later. The broken one does so twice."""
    failed = []

    def page(path):
        try:
            return push(path)
        except RedisError:
            failed.extend([path] * (2 if BROKEN else 1))
            raise

    def flush():
        while failed:
            push(failed[0])
            failed.pop(0)

    start(repeat, flush, 0.1)
    serve(page)


def cache():
    def page(_):
        with contextlib.nullcontext() if BROKEN else contextlib.suppress(RedisError):
            client.get("product")
        return 200

    serve(page)


def readiness():
    serve(lambda _: 200 if client.ping() else 503)


def changes_status(later):
    status = 200

    def page(_):
        nonlocal status
        try:
            client.get("session")
        except RedisError:
            status = later
            raise
        return status

    serve(page)


def logs_out():
    changes_status(302)


def rate_limit():
    changes_status(429)


globals()[sys.argv[1].replace("-", "_")]()
