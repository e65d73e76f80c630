"""Takes the orders that orders.py queues. Like many workers, it exits on a connection error, and relies on a supervisor."""
import os

from redis import Redis
from redis.backoff import NoBackoff
from redis.retry import Retry

# Only a timeout detects a dead connection, and it must be longer than the read blocks.
redis = Redis.from_url(os.environ["REDIS_URL"], socket_timeout=2, retry=Retry(NoBackoff(), 0), decode_responses=True)

while True:
    match redis.blpop(["orders"], timeout=1):
        case (_, order):
            print("packed", order)
