// @ts-check
import { createServer } from "node:http";
import { Redis } from "ioredis";

/** @type {import("ioredis").RedisOptions} */
const resilient = {
  // By default a command waits for as long as Redis is down.
  commandTimeout: 1000,
  // This closes a connection that does not answer, so that the client opens a new one.
  socketTimeout: 1000,
  retryStrategy: () => 200,
  // After a failover, an old connection may lead to a replica.
  reconnectOnError: (error) => error.message.startsWith("READONLY"),
  // Otherwise a write is sent after a reconnect, although its request has failed.
  enableOfflineQueue: false,
  autoResendUnfulfilledCommands: false,
};

const urls = (process.env.REDIS_URLS ?? "redis://127.0.0.1:11069,redis://127.0.0.1:12069").split(",");
const clients = process.argv.includes("--resilient") ? urls.map((url) => new Redis(url, resilient)) : [new Redis(urls[0])];
clients.forEach((client) => client.on("error", (error) => console.error(`Redis: ${error.message}`)));

createServer(async (request, response) => {
  if (request.url !== "/cart") {
    response.writeHead(404).end();
    return;
  }
  if (request.method !== "POST") {
    response.writeHead(405, { allow: "POST" }).end();
    return;
  }
  // The first cluster that is connected gets the request.
  const redis = clients.find((client) => client.status === "ready") ?? clients[0];
  try {
    response.end(JSON.stringify({ kettles: await redis.hincrby("cart", "kettles", 1) }));
  } catch {
    response.writeHead(503).end();
  }
}).listen(Number(process.env.PORT ?? 5000), "127.0.0.1");
