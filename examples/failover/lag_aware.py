"""Fails over between the clusters, and back once the first has caught up. It needs redis[circuit-breaker]>=7.4."""
import os
import time
from urllib.parse import urlsplit

from redis.asyncio.multidb.healthcheck import AbstractHealthCheck, LagAwareHealthCheck
from redis.multidb.client import MultiDBClient
from redis.multidb.config import DatabaseConfig, MultiDbConfig

urls = os.environ["REDIS_URLS"].split(",")
apis = [urlsplit(url) for url in os.environ["REDIS_API_URLS"].split(",")]


class LagCheckPerCluster(AbstractHealthCheck):
    """Gives each database a LagAwareHealthCheck of its own."""

    def __init__(self):
        super().__init__(health_check_probes=1)
        auth = (os.environ["REDIS_API_USER"], os.environ["REDIS_API_PASSWORD"])
        self.checks = {
            urlsplit(url).port: LagAwareHealthCheck(api.port, auth_basic=auth, ca_file=os.environ["REDIS_API_CA_FILE"])
            for url, api in zip(urls, apis, strict=True)
        }

    async def check_health(self, database, hc_client):
        port = database.client.get_connection_kwargs()["port"]
        return await self.checks[port].check_health(database, hc_client)


client = MultiDBClient(MultiDbConfig(
    databases_config=[
        DatabaseConfig(from_url=url, weight=1 / (index + 1), health_check_url="https://127.0.0.1", client_kwargs={"socket_timeout": 1})
        for index, url in enumerate(urls)
    ],
    health_checks=[LagCheckPerCluster()],
    health_check_interval=1,
    auto_fallback_interval=1,
))

while True:
    try:
        visits = client.incr("visits")
        print(client.command_executor.active_database.client.get_connection_kwargs()["port"], visits, flush=True)
    except Exception as error:  # noqa: BLE001 (the errors of MultiDBClient are not RedisErrors)
        print(error, flush=True)
    time.sleep(0.2)
