// @ts-check
// The first view: the diagram, the tables of the outage's cluster and its timeline. A lesson's result takes their place.
import { createBands } from "../../shared/bands.js";
import { createDiagram } from "../../shared/diagram.js";
import { createLessonResult } from "../../shared/lesson-result.js";
import { GROUP } from "../../shared/words.js";
import { createFederatedList } from "../common/federated-list.js";
import { createKubectlTables } from "../common/kubectl-tables.js";
import { createClusterActions } from "./cluster-actions.js";

/** @import { Action, Feed, Lesson, Report, Since } from "../../../../tests/checks/types/api.js" */

/**
 * @param {Record<"diagram" | "tables" | "bands" | "lesson", HTMLElement>} hosts
 * @param {(action: Action) => void} onAction
 */
export function createOverview(hosts, onAction) {
  const actions = createClusterActions(onAction), diagram = createDiagram(hosts.diagram, actions.align);
  const showTables = createKubectlTables(hosts.tables, { owner: "the outage's cluster", onlyDatabase: true });
  const bands = createBands(hosts.bands, { marksSteps: true }), showLessonResult = createLessonResult(hosts.lesson);
  const federated = createFederatedList();
  hosts.diagram.append(actions.element);
  hosts.tables.append(federated.element);

  return {
    /**
     * @param {Feed} feed
     * @param {{ now: number, since: Since, lost: boolean, hasButtons: boolean, lesson: Lesson | null, report: Report | null }} state
     *   `report` is that of the outage whose ending the guide shows.
     */
    show(feed, { now, since, lost, hasButtons, lesson, report }) {
      const cluster = feed.clusters.find(({ name }) => name === feed.outage.cluster);
      hosts.diagram.removeAttribute("aria-busy");
      showLessonResult(lesson);
      if (cluster) showTables(cluster, since, lost);
      const showsEndpoints = feed.outage.phase === "FailingOver" && cluster?.route.service !== GROUP && !feed.hiddenMode;
      federated.show(showsEndpoints ? cluster?.federated : null);
      actions.show(feed, hasButtons);
      diagram.update(feed, now, { stale: lost, visits: lesson?.visits, desk: { hasButtons } });
      if (report !== null) bands.showRun(report, feed.outage.ending?.cluster ?? "");
      else bands.update(feed, now, { stale: lost });
    },
  };
}
