const ROOT = new URL("../../", import.meta.url).pathname.slice(0, -1);

/**
 * Adds the application's path base (Hosting:PathBase) to a path.
 * @param {string} path starts with a slash
 * @returns {string}
 */
export const rooted = (path) => ROOT + path;
