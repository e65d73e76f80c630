// @ts-check
// Decides every automatic reload. A page asks for one with requestReload (root.js).
// The server writes this file into each page, without its comments (ReloadScript.cs), because it must run when no other file has loaded.
{
  const root = document.currentScript?.dataset.root;
  const MAX_PAUSE_MS = 16000, TIMEOUT_MS = 10000, SETTLED_MS = 30000;
  let timer = 0, dueAt = Infinity, leftAt = -Infinity;

  // The history keeps the count across reloads, and a page that has lived for a while begins again.
  const retries = () => (performance.now() < SETTLED_MS && history.state?.retries) || 0;

  /** The jitter spreads a room of phones. @param {import("./root.js").ReloadReason} reason */
  const schedule = (reason) => {
    const isRetry = reason === "retry";
    const pause = isRetry ? Math.min(MAX_PAUSE_MS, 2000 * 2 ** retries()) * (1 - Math.random() / 2) : Math.random() * 400;
    if (performance.now() + pause > dueAt) return;
    dueAt = performance.now() + pause;
    clearTimeout(timer);
    timer = setTimeout(reload, pause, isRetry ? retries() + 1 : 0);
  };

  /** @param {string} path */
  const saysOk = (path) => Promise.race([
    fetch(root + path, { cache: "no-store" }).then((response) => response.text()).then((text) => text === "ok", () => false),
    new Promise((done) => { setTimeout(done, TIMEOUT_MS); }),
  ]);

  /** @param {number} count */
  const reload = async (count) => {
    // A proxy may replace a fail page with its own, which would never return to the shop (ProxiedErrors.cs).
    const isShop = document.body?.dataset.site !== undefined;
    const isDirect = await saysOk(isShop ? "/proxy-check" : "/livez");
    const isReachable = isDirect || (isShop && await saysOk("/livez"));
    // A reload would cancel a form or a link that is on its way.
    if (!isReachable || performance.now() - leftAt < TIMEOUT_MS) {
      setTimeout(reload, 2000, count);
      return;
    }
    const url = new URL(location.href);
    if (!isDirect) url.searchParams.set("errors", "200");
    history.replaceState({ retries: count }, "", url);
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
    if (document.body.dataset.retry) schedule("retry");
  });

  // The outbox cancels the forms that it takes, and those survive a reload.
  addEventListener("submit", (event) => { if (!event.defaultPrevented) leftAt = performance.now(); });
  addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest('a:not([href^="#"], [target])')) leftAt = performance.now();
  });
  addEventListener("pageshow", () => { leftAt = -Infinity; });
}
