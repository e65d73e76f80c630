// @ts-check
// Keeps an attendee's taps until the shop has answered them. A tap keeps its request id, so sending it again changes nothing. Pure.

/**
 * @typedef {object} Tap
 * @property {Record<string, string>} fields The form, with its request id.
 * @property {string} label
 * @property {number} at
 * @property {boolean} mayHaveArrived Whether it was ever sent. Even a 500 or a 504 does not prove that Redis missed the write.
 * @property {boolean} [isLate] Whether it has waited through a failure.
 */
/** @typedef {{ kind: "accepted" | "failed" } | { kind: "rejected", reason: string }} Answer */

export const MAX_AGE_MINUTES = 10;
const KEY = "outbox";

/**
 * @param {Pick<Storage, "getItem" | "setItem">} storage It has the only copy, because Back can revive a page with an old memory.
 * @param {() => number} now
 */
export function createOutbox(storage, now) {
  /** @returns {{ taps: Tap[], results: string[] }} */
  const read = () => JSON.parse(storage.getItem(KEY) ?? '{"taps":[],"results":[]}');
  /** @param {Partial<ReturnType<typeof read>>} change */
  const write = (change) => storage.setItem(KEY, JSON.stringify({ ...read(), ...change }));
  /** @param {Tap} tap */
  const isOld = (tap) => now() - tap.at > MAX_AGE_MINUTES * 60_000;

  /** @param {Tap} tap @param {string[]} said */
  function finish(tap, said) {
    const { taps, results } = read();
    write({ taps: taps.filter((other) => !isSame(other, tap)), results: [...results, ...said] });
  }

  return {
    /** @param {Tap["fields"]} fields @param {string} label */
    add(fields, label, mayHaveArrived = false) {
      write({ taps: [...read().taps, { fields, label, at: now(), mayHaveArrived }] });
    },

    /**
     * Sends the taps in order, and stops at the first failure. The caller starts one flush at a time.
     * @param {(fields: Tap["fields"]) => Promise<Answer>} send
     * @returns {Promise<boolean>} Whether the outbox is empty.
     */
    async flush(send) {
      while (read().taps.length > 0) {
        const [tap, ...rest] = read().taps;
        if (isOld(tap)) {
          finish(tap, [dropped(tap)]);
          continue;
        }
        write({ taps: [{ ...tap, mayHaveArrived: true }, ...rest] });
        const answer = await send(tap.fields);
        if (answer.kind === "failed") {
          write({ taps: read().taps.map((waiting) => ({ ...waiting, isLate: true })) });
          return false;
        }
        if (answer.kind === "rejected") finish(tap, [rejected(tap, answer.reason)]);
        else finish(tap, tap.isLate || tap.mayHaveArrived ? [`Delivered: ${tap.label}.`] : []);
      }
      return true;
    },

    /** Says what became of the taps, and which are waiting. */
    sentences() {
      const { taps, results } = read();
      const waiting = taps.filter((tap) => !isOld(tap)).map((tap) => `Waiting: ${tap.label}.`);
      const promise = waiting.length > 0 ? [`This tab keeps trying for up to ${MAX_AGE_MINUTES} minutes.`] : [];
      return [...results, ...taps.filter(isOld).map(dropped), ...waiting, ...promise];
    },

    forgetResults: () => write({ results: [] }),
  };
}

/** @param {Tap} one @param {Tap} other */
function isSame(one, other) {
  return JSON.stringify(one.fields) === JSON.stringify(other.fields);
}

/** @param {Tap} tap */
function dropped({ label, mayHaveArrived }) {
  const fate = mayHaveArrived ? "It may have arrived, so check your cart." : "It was not sent.";
  return `Dropped after ${MAX_AGE_MINUTES} minutes: ${label}. ${fate}`;
}

/** @param {Tap} tap @param {string} reason */
function rejected({ label, mayHaveArrived }, reason) {
  return `Not accepted: ${label}. ${reason}${mayHaveArrived ? " An earlier try may have arrived, so check your cart." : ""}`;
}
