// What stands below the clusters: charts, the comparison of routes, timeline and operations. Loaded once the clusters are shown.
import { loadStyle } from "../shared/dom.js";
import { createApplications } from "./applications.js";
import { createCharts } from "../shared/charts.js";
import { createOperations } from "./operations.js";
import { createStrategies } from "./strategies.js";
import { createTimeline } from "./timeline-view.js";
import { rooted } from "../shared/root.js";

export async function createRecords({ charts, records, onSignedOut }) {
  await loadStyle(rooted("/css/charts.css"));
  const operations = createOperations({ onSignedOut }), timeline = createTimeline(), strategies = createStrategies();
  charts.append(createCharts({ onEvents: timeline.add }).element);
  records.append(createApplications(), strategies.element, timeline.element, operations.element);
  return {
    observe: timeline.observe,
    compare: strategies.ask,
    show: (feed) => operations.show(feed.operations),
    showPresenter: operations.showPresenter,
  };
}
