import test from "node:test";
import assert from "node:assert/strict";
import { createServer } from "node:http";

const { onUnauthorized, planOperation } = await import("../../wwwroot/js/shared/api.js");

/** Asks a real server that answers so; onHead(response of the server) runs when the first line of the answer has come. */
async function plan(answer, onHead = () => {}, signal) {
  let sending;
  const server = createServer((_request, response) => answer((sending = response)));
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  const ask = globalThis.fetch;
  globalThis.fetch = async (path, options) => {
    const response = await ask(`http://127.0.0.1:${server.address().port}${path}`, options);
    onHead(sending);
    return response;
  };
  try {
    return await planOperation({ kind: "reset" }, signal);
  } finally {
    globalThis.fetch = ask;
    server.closeAllConnections();
    server.close();
  }
}

const half = (response) => response.write('{"allowed":');

test("a plan comes with its body", async () => {
  assert.deepEqual(await plan((response) => response.end('{"allowed":true}')), { ok: true, status: 200, body: { allowed: true } });
});

test("a plan given up after its first line came is aborted, not a plan without a body", async () => {
  const given = new AbortController();
  const answer = await plan(half, () => given.abort(), given.signal);
  assert.deepEqual([answer.ok, answer.status], [false, 0]);
});

test("an answer that is cut, or is not the application's, is no plan", async () => {
  const cut = await plan(half, (response) => response.destroy());
  const foreign = await plan((response) => response.end("<html>sign in</html>"));
  assert.deepEqual([cut.ok, foreign.ok], [false, false]);
  assert.match(foreign.sentence, /returned status 200/);
});

test("only a 401 tells the page that the session has ended, and does so before the caller gets the response", async () => {
  const seen = [];
  onUnauthorized(() => seen.push("ended"));
  for (const status of [200, 403, 401, 409, 503]) seen.push((await plan((response) => response.writeHead(status).end("{}"))).status);
  assert.deepEqual(seen, [200, 403, "ended", 401, 409, 503]);
});
