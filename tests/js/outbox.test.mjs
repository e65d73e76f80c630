import assert from "node:assert/strict";
import { test } from "node:test";
import { createOutbox, MAX_AGE_MINUTES } from "../../wwwroot/js/shop/outbox.js";

const MAX_AGE = MAX_AGE_MINUTES * 60_000;
const FATES = {
  served: { arrives: true, answer: { kind: "accepted" } },
  lostRequest: { arrives: false, answer: { kind: "failed" } },
  lostReply: { arrives: true, answer: { kind: "failed" } },
  500: { arrives: false, answer: { kind: "failed" } },
  504: { arrives: true, answer: { kind: "failed" } },
  429: { arrives: false, answer: { kind: "rejected", reason: "Too many." } },
};

/** A tab, and two shops that each count a request id once and merge in the end. */
function createWorld() {
  const stored = new Map(), storage = { getItem: (key) => stored.get(key) ?? null, setItem: (key, value) => stored.set(key, value) };
  const shops = [new Map(), new Map()], taps = [];
  let now = 0, shop = 0, lastSent = 0, outbox = createOutbox(storage, () => now), inFlight = null;
  const effects = (tap) => [...new Map([...shops[0], ...shops[1]]).values()].filter((number) => taps[number] === tap).length;
  const arrive = () => shops[shop].set(inFlight.fields.request, inFlight.fields.number);

  function flush() {
    if (inFlight) return;
    void outbox.flush((fields) => new Promise((respond) => {
      Object.assign(taps[fields.number], { sentAt: now, wasOvertaken: fields.number < lastSent });
      lastSent = fields.number;
      inFlight = { fields, respond };
    }));
  }

  function check(tap, number) {
    const said = outbox.sentences().filter((sentence) => sentence.includes(`: tap ${number}.`)), [sentence = ""] = said;
    assert.ok(said.length <= 1 && effects(tap) <= 1 && !tap.wasOvertaken && !(tap.sentAt - tap.at > MAX_AGE), `tap ${number}`);
    if (sentence === "" || sentence.startsWith("Delivered")) assert.equal(effects(tap), 1, `tap ${number} is lost`);
    else if (sentence.startsWith("Waiting")) assert.ok(now - tap.at <= MAX_AGE && !tap.isAnswered, sentence);
    else if (!sentence.includes("may have arrived")) assert.equal(effects(tap), 0, sentence);
    if (sentence.startsWith("Dropped")) assert.ok(now - tap.at > MAX_AGE, sentence);
    if (sentence.includes("not sent")) assert.equal(tap.sentAt, undefined, sentence);
  }

  return {
    flush,
    sentences: () => outbox.sentences(),
    check: () => taps.forEach(check),
    wait(milliseconds) { now += milliseconds; },
    tap() {
      outbox.add({ number: taps.length, request: `id-${taps.length}` }, `tap ${taps.length}`);
      taps.push({ at: now });
      flush();
    },
    async answer({ arrives, answer }) {
      if (!inFlight) return;
      if (arrives) arrive();
      taps[inFlight.fields.number].isAnswered = answer.kind !== "failed";
      inFlight.respond(answer);
      inFlight = null;
      await new Promise(setImmediate);
    },
    load(nextShop, requestArrives) {
      if (inFlight && requestArrives) arrive();
      [shop, inFlight, outbox] = [nextShop, null, createOutbox(storage, () => now)];
    },
  };
}

test("each tap takes effect once or is reported, and every sentence is true", async () => {
  const seen = new Set();
  for (let seed = 1; seed <= 200; seed++) {
    let state = seed;
    const pick = (choices) => choices[(state = (state * 48_271) % 2_147_483_647) % choices.length];
    const world = createWorld(), answer = () => world.answer(pick(Object.values(FATES)));
    const steps = [
      world.tap, world.flush, answer, answer,
      () => world.load(pick([0, 1]), pick([true, false])), () => world.wait(pick([1000, MAX_AGE / 2])),
    ];
    for (let step = 0; step < 60; step++) {
      await (step < 40 ? pick(steps)() : world.flush());
      if (step >= 40) await world.answer(FATES.served);
      assert.doesNotThrow(world.check, `seed ${seed}, step ${step}`);
    }
    for (const sentence of world.sentences()) seen.add(sentence.replace(/tap \d+/, "tap"));
  }
  assert.deepEqual([...seen].sort(), [
    "Delivered: tap.",
    "Dropped after 10 minutes: tap. It may have arrived, so check your cart.",
    "Dropped after 10 minutes: tap. It was not sent.",
    "Not accepted: tap. Too many.",
    "Not accepted: tap. Too many. An earlier try may have arrived, so check your cart.",
  ]);
});
