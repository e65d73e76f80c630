// @ts-check
// The parts of the API's JSON that the console reads. The OpenAPI document at /swagger describes them in full.

/**
 * @typedef {object} Cluster
 * @property {string} name
 * @property {string} kubectl the start of a kubectl command for this cluster's context and namespace
 * @property {boolean} home
 * @property {string} state
 * @property {boolean} connected
 * @property {boolean} [kubernetes] false for a plain Redis
 * @property {string | null} observedAt
 * @property {string | null} error
 * @property {"Healthy" | "Degraded" | "Broken" | "Unknown"} health
 * @property {boolean} needsRepair
 * @property {import("../shared/incidents.js").Diagnosis} diagnosis
 * @property {{ advice: string, action: Action | null, waiting: string | null, kubectl: string[], others: Action[] }} next
 * @property {string[]} [notAllowed]
 * @property {{ resource: string, syncedAt: string | null, error: string }[]} [stale]
 * @property {{ resource: string }[]} [missingRights]
 * @property {{ name: string, state: string | null, nodes: number, createdAt: string, clusterRecovery?: boolean } | null} rec
 * @property {{ columns: string[], rows: string[][] }} [recTable]
 * @property {{ name: string, ready: string, status: string, restarts: number, age: string, createdAt: string | null }[]} [pods]
 * @property {{ name: string, status: string, detail: string | null, endpoints: string[], tunnelBroken?: boolean,
 *   neverAnswered?: boolean }} [database]
 * @property {{ service: string, status: string, refused: string | null }} [route]
 * @property {{ address: string, target: string | null, status: string, latencyMs: number | null, detail: string | null }[]?} federated
 * @property {{ name: string, phase: string, active: boolean, caption: string, endNote: string | null }[]} [faults]
 * @property {{ kind: string, title: string, description: string }[]} [faultKinds] the network faults that can be started
 */

/**
 * @typedef {object} Operation
 * @property {string} id
 * @property {string} kind
 * @property {string} act the tab that shows its result
 * @property {{ title: string, doing: string, done: string }} verbs
 * @property {boolean} outdated whether something later contradicts its result
 * @property {string} status
 * @property {string[]} clusters
 * @property {{ name: string, status: string, detail: string | null }[]} steps
 * @property {{ status: string, retrying: string | null } | null} [timeLimit]
 * @property {string | null} [finishedAt]
 * @property {string | null} [undo] the kind of operation that would undo this one now
 * @property {{ next: string, verdict: object[] }} [story]
 * @property {import("../shared/lessons.js").Lesson} [lesson]
 */

/**
 * @typedef {object} Outage
 * @property {string} phase
 * @property {string} act
 * @property {string | null} cluster
 * @property {boolean} ended
 * @property {import("../shared/ending.js").Ending} [ending] the ending that the screens show, or return to after a lesson
 * @property {string} [lesson] the id of the lesson's operation
 * @property {import("../shared/lessons.js").Menu} [lessons] the ways on from an ending
 */

/**
 * @typedef {object} Feed
 * @property {string | null} epoch changes when the server restarts
 * @property {"lab" | "real" | null} mode
 * @property {Cluster[]} clusters
 * @property {Operation[]} operations newest first
 * @property {Outage} outage
 * @property {object | null} stop the emergency stop
 * @property {{ kind: string, title: string }[]} causes the kinds that a finding can name
 * @property {boolean} [hiddenMode]
 * @property {number} [refreshSeconds] the phones' auto-refresh interval; 0 means off
 */

/** @typedef {{ name: string, label: string, request: OperationRequest, fallback: OperationRequest | null }} Action */
/** @typedef {{ kind: string, cluster?: string, clusters?: string[], [field: string]: unknown }} OperationRequest */

/**
 * The choices of one act.
 * @typedef {object} ActForm
 * @property {HTMLElement} element
 * @property {(feed: Feed) => void} show
 * @property {() => OperationRequest | null} request returns null while a choice is missing
 * @property {() => string} label returns the text of the button
 * @property {() => string} [hint] says which choice is missing
 */

/** @typedef {(iso: string | null | undefined) => number | null} Since returns the age in milliseconds by the server's clock */

export {};
