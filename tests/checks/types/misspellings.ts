// Only tsc reads this. If the feed or a response became `any`, the expected errors would be missing, and the check would fail.
import { getDrill, getJson, startOperation } from "../../../wwwroot/js/shared/api.js";
import { subscribe } from "../../../wwwroot/js/shared/live.js";

const live = subscribe({
  // @ts-expect-error
  onSnapshot: (feed) => feed.clusters[0].diagnosis.nodes.qourum,
  // @ts-expect-error
  onChange: (message) => message.seqence,
  onStatus() {},
});
// @ts-expect-error
live.feed.outage.phase === "Repared";

const drill = await getDrill();
// @ts-expect-error
if (drill.ok) drill.body.hintsLfet;
// @ts-expect-error
(await getJson("/api/v1/timeline?minutes=1"))?.lastEvnet;
// @ts-expect-error
startOperation({ kind: "repair", clutser: "a" });
