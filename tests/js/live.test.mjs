import assert from "node:assert/strict";
import { test } from "node:test";
import { subscribe } from "../../wwwroot/js/shared/live.js";

test("Tab_ThatIsHidden_GivesUpItsStream_AndOpensOneWhenItReturns", (t) => {
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval"] });
  const open = new Set(), page = new EventTarget(), tab = new EventTarget();
  class Stream {
    constructor() { open.add(this); }
    close() { open.delete(this); }
  }
  Object.assign(globalThis, { document: page, window: tab, EventSource: Stream });
  subscribe({ onStatus() {} });

  const streams = [
    [page, "visibilitychange", "hidden"], [page, "visibilitychange", "visible"], [tab, "pagehide", "hidden"], [tab, "pageshow", "visible"],
    [tab, "online", "visible"],
  ].map(([target, event, visibility]) => {
    page.visibilityState = visibility;
    target.dispatchEvent(new Event(event));
    return open.size;
  });

  assert.deepEqual(streams, [0, 1, 0, 1, 1]);
});
