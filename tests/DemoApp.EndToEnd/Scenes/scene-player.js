// ScenePlayer.cs runs this script before those of a page. It replaces the page's clock, its feed and its API calls, so that the same
// scene always gives the same screen. Playwright's own clock and routes would need an empty cache for each page.
/* global answerCall */
(() => {
  if (window !== window.top) return;
  const RECORDED = /^\/(api\/|stage\/invitation)/, RECORD_SEPARATOR = "\x1e";
  const pending = new Set(), timers = new Map(), subscribers = new Set();
  let elapsed = 0, serverStart = 0, lastTimer = 0, seed = 1, visibility = "visible", snapshot = null, refreshSeconds = 0, isDisconnected = false;

  localStorage.clear();
  delete window.SharedWorker;
  Math.random = () => (seed = (seed * 48271) % 2147483647) / 2147483647;
  Object.defineProperties(document, { visibilityState: { get: () => visibility }, hidden: { get: () => visibility === "hidden" } });
  // The shop's frame stays empty, because the running program would show a shop that is not the scene's.
  Object.defineProperty(HTMLIFrameElement.prototype, "src", { set() {} });
  HTMLIFrameElement.prototype.addEventListener = () => {};

  // The clock
  performance.now = () => elapsed;
  Object.defineProperty(Event.prototype, "timeStamp", { get: () => elapsed });
  window.Date = class extends Date {
    static now = () => serverStart + elapsed;
    constructor(...parts) { super(...(parts.length > 0 ? parts : [serverStart + elapsed])); }
  };
  const addTimer = (repeats) => (action, delay = 0, ...values) => {
    timers.set(++lastTimer, { due: elapsed + Math.max(1, delay), run: () => action(...values), interval: repeats ? delay : null });
    return lastTimer;
  };
  Object.assign(window, { setTimeout: addTimer(false), setInterval: addTimer(true) });
  window.clearTimeout = window.clearInterval = (id) => timers.delete(id);

  // The calls
  function track(promise) {
    const forget = () => pending.delete(promise);
    pending.add(promise);
    promise.then(forget, forget);
    return promise;
  }

  async function ask(call) {
    const response = JSON.parse(await track(answerCall(call)));
    if (response === null) throw new TypeError(`The scene has no response to ${call}.`);
    return response;
  }

  const { fetch } = window, { send } = XMLHttpRequest.prototype;
  window.fetch = async (url, options = {}) => {
    const { pathname, search } = new URL(url, location);
    if (isDisconnected) throw new TypeError("DemoApp is gone.");
    if (!RECORDED.test(pathname)) return track(fetch(url, options));
    const { status, body } = await ask(`${options.method ?? "GET"} ${pathname}${search} ${options.body ?? ""}`.trim());
    if (pathname === "/api/v1/live") body.at = new Date().toISOString();
    // A real body would be read in a later task, which nothing could wait for.
    const content = { text: async () => JSON.stringify(body), json: async () => body };
    return Object.assign(new Response(null, { status, headers: { "X-DemoApp": "1" } }), content);
  };
  XMLHttpRequest.prototype.send = function (body) {
    track(new Promise((done) => this.addEventListener("loadend", done)));
    send.call(this, body);
  };

  // The feed
  async function loadFeed() {
    [{ body: snapshot }, { body: { seconds: refreshSeconds } }] =
      await Promise.all([ask("GET /api/v1/live"), ask("GET /api/v1/audience/refresh")]);
    // The page would reload itself to get the files of the recording.
    delete snapshot.assetVersion;
    serverStart = Date.parse(snapshot.at) - elapsed;
  }

  function heartbeat() {
    const at = new Date().toISOString(), clusters = snapshot.clusters.map(({ name, connected }) => ({ name, connected, observedAt: at }));
    return { kind: "heartbeat", sequence: snapshot.sequence, at, clusters, refreshSeconds };
  }

  async function subscribe(deliver) {
    if (isDisconnected) return;
    if (snapshot === null) await loadFeed();
    subscribers.add(deliver);
    [snapshot, heartbeat()].forEach(deliver);
  }

  const publish = (message) => subscribers.forEach((deliver) => deliver(message));
  setInterval(() => snapshot && !isDisconnected && publish(heartbeat()), 1000);

  window.EventSource = class {
    #deliver = (message) => this.onmessage({ data: JSON.stringify(message) });
    constructor() { track(Promise.resolve().then(() => subscribe(this.#deliver))); }
    close() { subscribers.delete(this.#deliver); }
  };

  /** Speaks as much of SignalR's JSON protocol as one stream needs: the handshake, the invocation (4) and its items (2). */
  window.WebSocket = class {
    static OPEN = 1;
    readyState = 1;
    #deliver;
    constructor() { queueMicrotask(() => this.onopen({})); }
    #reply(message) { queueMicrotask(() => this.onmessage?.({ data: JSON.stringify(message) + RECORD_SEPARATOR })); }
    send(data) {
      const { protocol, type, invocationId } = JSON.parse(data.split(RECORD_SEPARATOR)[0]);
      if (protocol) this.#reply({});
      if (type === 4) track(subscribe(this.#deliver = (item) => this.#reply({ type: 2, invocationId, item })));
    }
    close() { subscribers.delete(this.#deliver); }
  };

  /** An SVG is redrawn two frames after its box has changed. */
  async function settle() {
    do {
      await Promise.allSettled([...pending, document.fonts.ready]);
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    } while (pending.size > 0);
  }

  window.scene = {
    settle,
    /** Runs each timer at its time, and lets its calls end before the next one runs. */
    async advance(milliseconds) {
      const end = elapsed + milliseconds;
      await settle();
      for (;;) {
        const [id, timer] = [...timers].sort(([, a], [, b]) => a.due - b.due)[0];
        if (timer.due > end) break;
        elapsed = timer.due;
        if (timer.interval === null) timers.delete(id);
        else timer.due += timer.interval;
        timer.run();
        do await Promise.allSettled([...pending, scheduler.yield()]); while (pending.size > 0);
      }
      elapsed = end;
      await settle();
    },
    async showNext() {
      await loadFeed();
      publish(snapshot);
    },
    /** The feed falls silent, and every call fails. */
    disconnect() { isDisconnected = true; },
    setVisibility(state) {
      visibility = state;
      document.dispatchEvent(new Event("visibilitychange"));
    },
  };
})();
