// @ts-check
// Queues the path of each request as a job, or with the argument "worker" runs the jobs. Both log each job to TRUTH.
import { appendFileSync } from "node:fs";
import { createServer } from "node:http";
import { Queue, Worker } from "bullmq";

/** @type {(event: string, job?: string) => void} */
const log = (event, job) => appendFileSync(String(process.env.TRUTH), `${event} ${job}\n`);
const connection = { host: process.env.REDIS_HOST, port: Number(process.env.REDIS_PORT), retryStrategy: () => 250 };

if (process.argv.includes("worker")) {
  new Worker("mail", async (job) => log("done", job.data.path), { connection }).on("error", () => {});
} else {
  const queue = new Queue("mail", { connection: { ...connection, commandTimeout: 1000, socketTimeout: 1000 } }).on("error", () => {});
  createServer(async (request, response) => {
    try {
      await queue.add("welcome", { path: request.url });
      log("accepted", request.url);
      response.writeHead(202).end();
    } catch {
      response.writeHead(503).end();
    }
  }).listen(Number(process.env.PORT), "127.0.0.1");
}
