// Where the application and its files are, and which version of the files this page has.
const ASSETS = new URL("../../", import.meta.url).pathname.slice(0, -1);
/** Files that were loaded from their plain paths have no version. */
const [, ROOT = ASSETS, VERSION] = /^(.*)\/assets\/([0-9a-f]{10})$/.exec(ASSETS) ?? [];

/**
 * Adds the application's path base (Hosting:PathBase) to a path.
 * @param {string} path starts with a slash
 * @returns {string}
 */
export const rooted = (path) => ROOT + path;

/**
 * Returns the address of a file of wwwroot, in the version of this page.
 * @param {string} path starts with a slash
 * @returns {string}
 */
export const asset = (path) => ASSETS + path;

/** @typedef {"changed" | "retry"} ReloadReason A retry always pauses. A change pauses only if the last one brought the same page. */

/** reload.js decides when and how. @param {ReloadReason} reason */
export const requestReload = (reason) => dispatchEvent(new CustomEvent("reloadrequest", { detail: reason }));

/**
 * An upgraded server no longer has the files that this page would load later.
 * @param {string | undefined} version The server's, if it is known.
 * @returns {boolean} Whether the page will reload.
 */
export function reloadIfUpgraded(version) {
  if (!version || !VERSION || version === VERSION) return false;
  requestReload("retry");
  return true;
}
