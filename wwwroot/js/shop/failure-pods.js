// The pods of the broken cluster, as kubectl prints them, on the fail page.
import { kubectlAge } from "../shared/format.js";

const room = document.getElementById("pods");
const note = document.getElementById("pods-note");

/** now: milliseconds by the server's clock. */
export function showPods(cluster, now) {
  const pods = cluster.pods ?? [];
  note.replaceChildren(...recWords(cluster.rec), pods.length > 0 ? "" : cluster.connected === false ? " The pods cannot be read now." : " No pods.");
  room.hidden = pods.length === 0;
  room.querySelector("tbody").replaceChildren(...pods.map((pod) => {
    const row = document.createElement("tr");
    // The feed tells changes; an age goes on by itself.
    const age = pod.createdAt ? kubectlAge(now - Date.parse(pod.createdAt)) : pod.age;
    for (const cell of [pod.name, pod.ready, pod.status, pod.restarts, age]) row.insertCell().textContent = cell ?? "";
    return row;
  }));
}

/** What kubectl says of the rec, verbatim. */
function recWords(rec) {
  if (!rec) return ["No rec."];
  const state = document.createElement("code");
  state.textContent = rec.state;
  return [`rec ${rec.name}: `, state];
}
