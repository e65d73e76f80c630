// Plays break, federate and repair with a client whose types are generated from the OpenAPI document. It must compile without a cast.
// GeneratedClientTests.cs runs it, and names the program in DEMOAPP_URL and DEMOAPP_PASSCODE.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import createClient from "openapi-fetch";
import type { components, operations, paths } from "./generated/api.js";

type Schemas = components["schemas"];

const cluster = "demo-clustera";
const client = createClient<paths>({
  baseUrl: process.env.DEMOAPP_URL,
  headers: { Authorization: `Bearer ${process.env.DEMOAPP_PASSCODE}` },
});

async function getOperation(id: string): Promise<operations["getOperationsById"]["responses"][200]["content"]["application/json"]> {
  const { data, error } = await client.GET("/api/v1/operations/{id}", { params: { path: { id } } });
  assert.ok(data, JSON.stringify(error));
  return data;
}

async function run(body: Schemas["OperationRequest"]): Promise<void> {
  const { data, error } = await client.POST("/api/v1/operations", { body });
  assert.ok(data, JSON.stringify(error));
  let operation = data;
  while (operation.status === "running") {
    await sleep(200);
    operation = await getOperation(operation.id);
  }
  assert.equal(operation.status, "succeeded", operation.steps.map((step) => `${step.name}: ${step.status}`).join("\n"));
}

async function until(database: Schemas["TestdbStatus"], route: Schemas["TestdbStatus"]): Promise<void> {
  for (;;) {
    const { data } = await client.GET("/api/v1/clusters/{cluster}", { params: { path: { cluster } } });
    if (data?.database.status === database && data.route.status === route) return;
    await sleep(200);
  }
}

test("GeneratedClient_BreaksFederatesAndRepairs", { timeout: 120_000 }, async () => {
  await run({ kind: "break", clusters: [cluster] });
  await until("Silent", "Silent");
  await run({ kind: "federate", clusters: [cluster] });
  await until("Silent", "Serving");
  await run({ kind: "repair", cluster });
  await until("Serving", "Serving");
});
