// @ts-check
// Adds the path of each request to a set, through Sentinel: clients.mjs ioredis|node-redis. With ADVISED, it has DemoApp's advice.
// It logs its start, and the beginning and outcome of each request, to the file in TRUTH.
import { appendFileSync } from "node:fs";
import { createServer } from "node:http";
import { Redis } from "ioredis";
import { createSentinel } from "redis";

const isAdvised = "ADVISED" in process.env;
const name = String(process.env.REDIS_SENTINEL_MASTER);
const sentinels = String(process.env.REDIS_SENTINELS).split(",").map((address) => address.split(":"))
  .map(([host, port]) => ({ host, port: Number(port) }));
const ignore = () => {};
const log = (/** @type {string} */ event) => appendFileSync(String(process.env.TRUTH), `${Date.now()} ${event}\n`);

/** @returns {Promise<(path: string) => Promise<unknown>>} */
async function connect() {
  if (process.argv[2] === "ioredis") {
    const advice = { commandTimeout: 1000, failoverDetector: true, sentinelCommandTimeout: 500 };
    const client = new Redis({ name, sentinels, ...(isAdvised && advice) }).on("error", ignore);
    return (path) => client.sadd("orders", path);
  }
  const advice = { sentinelClientOptions: { pingInterval: 500, socket: { socketTimeout: 1000 } } };
  const client = await createSentinel({ name, sentinelRootNodes: sentinels, ...(isAdvised && advice) }).on("error", ignore).connect();
  return (path) => client.sAdd("orders", path);
}

const add = await connect();
log("start -");
createServer(async (request, response) => {
  log(`begin ${request.url}`);
  const isAdded = await add(String(request.url)).then(() => true, () => false);
  log(`${isAdded ? "ok" : "error"} ${request.url}`);
  response.writeHead(isAdded ? 200 : 503).end();
}).listen(Number(process.env.PORT), "127.0.0.1");
