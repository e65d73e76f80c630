// The six acts by their names in the API, with the one name that each has on the screens.
/** @type {Record<string, string>} */
export const TITLES = { healthy: "Healthy", break: "Break", watch: "Watch", federate: "Fail over", repair: "Repair", reset: "Reset" };
