"""Each request queues a task, and a worker in a process of its own runs it."""
import os
import subprocess
import sys
import time

from celery import Celery
from truth import ADVISED, log, serve

app = Celery("celery_app", broker=os.environ["REDIS_URL"])
if ADVISED:
    app.conf.update(broker_transport_options={"socket_timeout": 1.2, "max_retries": 0}, task_publish_retry=False)


@app.task(name="work")
def work():
    log("done")


def produce(_, start_response):
    work.delay()
    start_response("200 OK", [])
    return []


if __name__ == "__main__":
    worker = ["-m", "celery", "-A", "celery_app", "worker", "--pool=solo", "--without-mingle", "--without-gossip", "--without-heartbeat"]
    subprocess.Popen([sys.executable, *worker], cwd=os.path.dirname(__file__))
    while not app.control.ping(timeout=0.2):
        time.sleep(0.2)
    serve(produce)
