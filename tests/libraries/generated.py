"""Plays an application that GeneratedApp.cs has chosen: generated.py JSON. SimulatedApp.cs imitates this file."""
import contextlib
import json
import os
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from redis import Redis, RedisError
from redis.backoff import NoBackoff
from redis.retry import Retry

APP = json.loads(sys.argv[1])
FETCH, DEFECT, WAIT = APP["fetch"], APP["defect"], APP["wait"]
SCRIPT = "if ARGV[1] then return redis.call('RPUSH', KEYS[1], ARGV[1]) end return redis.call('LPOP', KEYS[1])"


def connect(timeout: float = 1) -> Redis:
    return Redis.from_url(os.environ["REDIS_URL"], socket_timeout=timeout, retry=Retry(NoBackoff(), 0))


def enqueue(client: Redis, job: str) -> None:
    match FETCH:
        case "SharedScript":
            client.eval(SCRIPT, 1, "jobs", job)
        case "Stream":
            client.xadd("jobs", {"job": job})
        case "Subscription":
            client.publish("jobs", job)
        case _:
            client.rpush("jobs", job)


def fetch(client: Redis) -> object:
    match FETCH:
        case "Blocking":
            return client.blpop("jobs", WAIT)
        case "Stream":
            return client.xreadgroup("workers", "one", {"jobs": ">"}, count=1, block=int(WAIT * 1000))
        case "SharedScript":
            return client.eval(SCRIPT, 1, "jobs")
        case _:
            return client.lpop("jobs")


def take_job(client: Redis) -> None:
    if not fetch(client):
        time.sleep(0 if APP["blocks"] else WAIT)
        return
    time.sleep(APP["jobTime"])
    if APP["acknowledges"]:
        client.incr("done")


def listen(client: Redis) -> None:
    with client.pubsub() as subscriber:
        subscriber.subscribe("jobs")
        while True:
            if not subscriber.get_message(timeout=1):
                subscriber.ping()
                if not subscriber.get_message(timeout=1):
                    raise RedisError("no answer to PING")


def work() -> None:
    time.sleep(APP["startDelay"])
    client, had_failed = connect(1 + (WAIT if APP["blocks"] else 0)), False
    faults = 0
    while True:
        has_failed = True
        with contextlib.suppress(RedisError):
            (listen if FETCH == "Subscription" else take_job)(client)
            has_failed = False
        shows_defect = had_failed and not has_failed if APP["resends"] else has_failed
        faults += has_failed and not had_failed
        had_failed = has_failed
        if (shows_defect and DEFECT == "Exits") or (APP["wearsOut"] and faults > 1):
            return
        if shows_defect and DEFECT in ("Hangs", "PausesTooLong"):
            time.sleep(3600 if DEFECT == "Hangs" else APP["pause"])
        time.sleep(APP["retryDelay"] if has_failed else 0)


def beat() -> None:
    client = connect()
    while APP["hasHeartbeat"]:
        with contextlib.suppress(RedisError):
            client.set("heartbeat", 1)
        time.sleep(0.5)


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        status = 202
        try:
            enqueue(web, self.path)
        except RedisError:
            status = 202 if DEFECT == "Drops" else 503
        self.send_response(status)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


web = connect()
with connect(30).pipeline(transaction=False) as backlog:
    if FETCH == "Stream":
        backlog.xgroup_create("jobs", "workers", mkstream=True)
    for _ in range(APP["backlog"]):
        enqueue(backlog, "old")
    # After a restart, the group exists already.
    backlog.execute(raise_on_error=False)
threading.Thread(target=beat, daemon=True).start()
if APP["hasUrl"]:
    threading.Thread(target=work, daemon=True).start()
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
else:
    work()
    sys.exit(1)
