// Runs ioredis and node-redis with their defaults, with each piece of DemoApp's advice, and with all of it.
// Each client sends five requests a second, as a web service does, and prints "NAME START END ok|error" for each.
import { Redis } from "ioredis";
import { createClient, createClientPool, createMultiDbClient } from "redis";

const port = Number(process.env.TESTDB_PORT);
const url = `redis://127.0.0.1:${port}`;
const ignore = () => {};

function run(name, client) {
  setInterval(async () => {
    const start = Date.now();
    const result = await client.incr(name).then(() => "ok", () => "error");
    console.log(name, start, Date.now(), result);
  }, 200);
}

function ioredis(variant, options) {
  const name = `ioredis-${variant}`;
  run(name, new Redis(port, "127.0.0.1", { connectionName: name, ...options }).on("error", ignore));
}

async function nodeRedis(variant, options, create = createClient) {
  const name = `node-redis-${variant}`;
  run(name, await create({ url, name, ...options }).on("error", ignore).connect());
}

ioredis("defaults", {});
ioredis("timeout", { commandTimeout: 1000 });
ioredis("reconnect", { retryStrategy: () => 250 });
ioredis("dead", { socketTimeout: 1000 });
ioredis("all", { commandTimeout: 1000, retryStrategy: () => 250, socketTimeout: 1000 });

const timeout = {
  commandOptions: { timeout: 1000, rejectInFlight: true }, pingInterval: 500, socket: { socketTimeout: 1000, reconnectStrategy: 250 },
};
await nodeRedis("defaults", {});
await nodeRedis("timeout", timeout);
await nodeRedis("reconnect", { socket: { reconnectStrategy: 250 } });
// Its socketTimeout is long enough that a pause of this process does not trigger it.
await nodeRedis("single", { pingInterval: 500, socket: { socketTimeout: 5000, reconnectStrategy: 250 } });
const createPool = (options) => createClientPool(options, { maximum: 10, acquireTimeout: 500 });
await nodeRedis("all", timeout, createPool);

const { client } = createMultiDbClient({
  databases: [url, `redis://127.0.0.1:${process.env.SECOND_TESTDB_PORT}`]
    .map((address, i) => ({ weight: 1 - i / 2, options: { url: address, name: "node-redis-failover" } })),
  healthCheck: { interval: 4000, timeout: 3900, numProbes: 1 },
  delayBetweenFailoverAttempts: 1000,
  gracePeriod: 1000,
  autoFallbackInterval: 1000,
});
client.on("error", ignore);
await client.connect();
run("node-redis-failover", client);
