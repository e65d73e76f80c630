"""Queues the path of each request as a job, with the library in QUEUE. Its worker imports this module. Both log each job to TRUTH."""
import os
import sys
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from celery import Celery
from redis import Redis
from redis.backoff import NoBackoff
from redis.retry import Retry
from rq import Queue

LIBRARY, URL = os.environ["QUEUE"], os.environ["REDIS_URL"]
app = Celery("web", broker=URL)


def log(event: str, job: str) -> None:
    with open(os.environ["TRUTH"], "a") as file:
        file.write(f"{event} {job}\n")


def work(job: str) -> None:
    log("done", job)


def create_queue() -> Callable[[str], object]:
    if LIBRARY == "rq":
        queue = Queue(connection=Redis.from_url(URL, socket_timeout=1, retry=Retry(NoBackoff(), 0)))
        return lambda job: queue.enqueue("web.work", job)
    app.conf.update(broker_transport_options={"socket_timeout": 1.2, "max_retries": 0}, task_publish_retry=False)
    return app.task(work, name="work").delay


class Page(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        try:
            enqueue(self.path)
            log("accepted", self.path)
            self.send_response(202)
        except Exception as error:  # noqa: BLE001 (each library wraps the client's errors in its own)
            print(error, file=sys.stderr)
            self.send_response(503)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


enqueue = create_queue()
if __name__ == "__main__":
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer(("127.0.0.1", int(os.environ["PORT"])), Page).serve_forever()
