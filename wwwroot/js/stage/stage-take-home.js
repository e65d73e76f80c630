// @ts-check
// Tells the room at the closing screen about the page to take home, and shows the presenter's own link.
import { el } from "../shared/dom.js";
import { recordText } from "../shared/dom/text.js";
import { rooted } from "../shared/root.js";
import { addressCode } from "./stage-invitation.js";

/** @import { Invitation } from "../shared/api.js" */

/** A longer link gets the smallest type. */
const SHORT_LINK = 60;

export function createTakeHome() {
  const notice = el("p.stage-take-home"), materials = el("figure.stage-materials", { hidden: true });
  return {
    notice,
    materials,
    /** @param {Invitation | null} invitation @param {boolean} withPhones */
    show(invitation, withPhones) {
      if (!recordText(notice, JSON.stringify([invitation, withPhones]))) return;
      notice.replaceChildren(el("strong", {}, "One page has all this, and the code."), " ", ...drawWayToPage(invitation, withPhones));
      materials.hidden = !invitation?.link;
      if (invitation?.link) materials.replaceChildren(...drawLink(invitation.link));
    },
  };
}

/** @param {Invitation | null} invitation @param {boolean} withPhones */
function drawWayToPage(invitation, withPhones) {
  if (!withPhones) return ["Ask the presenter for it."];
  if (invitation?.startWith.length !== 0) return ["Save it from your phone before you leave."];
  return ["Save it from your phone before you leave: ", addressCode(`${invitation.address.replace(/\/$/, "")}/takeaways`)];
}

/** @param {string} link */
function drawLink(link) {
  // The query makes another link another picture for the browser's cache.
  const src = `${rooted("/stage/link.svg")}?of=${encodeURIComponent(link)}`;
  return [
    el("img", { src, alt: "QR code of the talk's materials", width: 240, height: 240 }),
    el("figcaption", { "data-long": link.length > SHORT_LINK }, el("strong", {}, "The talk's materials"), addressCode(link)),
  ];
}
