// @ts-check
// Decides every automatic reload. A page asks for one with requestReload (root.js).
// The server writes this file into each page, without its comments (ReloadScript.cs), because it must run when no other file has loaded.
{
  const root = document.currentScript?.dataset.root;
  const MAX_PAUSE_MS = 16000, TIMEOUT_MS = 10000, SETTLED_MS = 30000;
  let timer = 0, dueAt = Infinity, leftAt = -Infinity, failedChecks = 0;

  // The history keeps the counts across reloads, and a page that has lived for a while begins again.
  const counts = () => (performance.now() < SETTLED_MS && history.state) || {};
  const isFailure = () => Boolean(document.body?.dataset.kind);
  /** The jitter spreads a room of phones. @param {number} count */
  const backoff = (count) => Math.min(MAX_PAUSE_MS, 2000 * 2 ** count) * (1 - Math.random() / 2);

  /** @param {import("./root.js").ReloadReason} reason */
  const schedule = (reason) => {
    const { retries = 0, repeats = 0 } = counts(), next = { retries: 0, repeats: 0, wasFailure: isFailure() };
    let pause = Math.random() * 400;
    if (reason === "retry") {
      pause = backoff(retries);
      next.retries = retries + 1;
    } else {
      // If the last reload expected a change too, and brought the same page, the pause counts from then.
      if (repeats > 0) pause = Math.max(pause, backoff(repeats - 1) - performance.now());
      next.repeats = repeats + 1;
    }
    if (performance.now() + pause > dueAt) return;
    dueAt = performance.now() + pause;
    clearTimeout(timer);
    timer = setTimeout(reload, pause, next);
  };

  /** Resolves to false for a replaced error page, and to null for any other failure. @param {string} path */
  const saysOk = (path) => Promise.race([
    fetch(root + path, { cache: "no-store", redirect: "manual" }).then(async (response) => {
      if (await response.text() === "ok") return true;
      // A proxy may also redirect to its error page, or change the status. Other errors count only if they persist.
      return response.status < 400 || [500, 504].includes(response.status) || failedChecks > 1 ? false : null;
    }).catch(() => null),
    new Promise((done) => { setTimeout(done, TIMEOUT_MS, null); }),
  ]);

  /** Returns the address to load, or null if that would not reach DemoApp. */
  const findUrl = async () => {
    const url = new URL(location.href);
    // A proxy may replace a fail page with its own, which would never return to the shop (ProxiedErrors.cs).
    const isAtRisk = document.body?.dataset.site !== undefined && !url.searchParams.has("errors");
    if (isAtRisk && await saysOk("/proxy-check")) return url;
    if (!await saysOk("/livez")) return null;
    // DemoApp may have come back between these two requests, so only a second check shows such a proxy.
    const isDirect = !isAtRisk || await saysOk("/proxy-check");
    if (isDirect === false) url.searchParams.set("errors", "200");
    // A network that always drops the check must not keep the page for good.
    return isDirect === null && ++failedChecks < 3 ? null : url;
  };

  /** @param {object} next The counts for the next page. */
  const reload = async (next) => {
    const url = await findUrl();
    // A reload would cancel a form or a link that is on its way.
    if (!url || performance.now() - leftAt < TIMEOUT_MS) {
      setTimeout(reload, 2000, next);
      return;
    }
    history.replaceState(next, "", url);
    location.reload();
    // The user may stop the reload.
    setTimeout(() => { dueAt = Infinity; }, TIMEOUT_MS);
  };

  addEventListener("reloadrequest", (event) => schedule(/** @type {CustomEvent} */ (event).detail));

  // The libraries are optional: a build without npm has none.
  addEventListener("error", ({ target }) => {
    if (!(target instanceof Element) || !target.matches('[type=module], [rel=stylesheet][href*="/css/"]')) return;
    if (target.matches("script")) document.querySelector(".served .state")?.remove();
    schedule("retry");
  }, true);

  // A file that hangs raises no error.
  const hang = setTimeout(schedule, SETTLED_MS, "retry");
  addEventListener("DOMContentLoaded", () => {
    clearTimeout(hang);
    // This reload has brought the change that it expected, so the next outage begins without a pause.
    if (history.state?.repeats && history.state.wasFailure !== isFailure()) history.replaceState(null, "");
    if (document.body.dataset.retry) schedule("retry");
  });

  // The outbox cancels the forms that it takes, and those survive a reload.
  addEventListener("submit", (event) => { if (!event.defaultPrevented) leftAt = performance.now(); });
  addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest('a:not([href^="#"], [target])')) leftAt = performance.now();
  });
  addEventListener("pageshow", () => { leftAt = -Infinity; });
}
