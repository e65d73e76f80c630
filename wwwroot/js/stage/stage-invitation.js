// The shop's address as a QR code; or, where phones cannot open it, what to set. It is large before the break. The key q or a click
// lets it fill the screen, until the same again, Escape, or the next act or slide.
import { getInvitation } from "../shared/api.js";
import { el } from "../shared/dom.js";
import { isLetter } from "../shared/keys.js";
import { rooted } from "../shared/root.js";

export function createInvitation(figure) {
  const button = el("button", { type: "button", "aria-pressed": "false", title: "Enlarge the QR code (Q)", onclick: toggle });
  let shown = null, shownAct = null, current = null;

  function enlarge(large) {
    figure.toggleAttribute("data-large", large);
    button.setAttribute("aria-pressed", String(large));
  }

  function toggle() {
    enlarge(!figure.hasAttribute("data-large"));
  }

  document.addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (isLetter(event, "q")) toggle();
    if (event.key === "Escape") enlarge(false);
  });

  return {
    /** Returns what phones still need, or null while that is unknown. */
    current: () => current,
    /** `isWelcome` puts the code beside the diagram, large enough for the last row. */
    show(act, isWelcome) {
      if (act !== shownAct) enlarge(false);
      shownAct = act;
      figure.toggleAttribute("data-welcome", isWelcome && button.isConnected);
    },
    /** Asks anew: the application may have been started with another address. toForm: invites to the form for findings instead. */
    async ask(toForm = false) {
      const answer = await getInvitation(toForm);
      const print = JSON.stringify(answer);
      if (answer === null || print === shown) return;
      [shown, current] = [print, answer];
      figure.toggleAttribute("data-closed", answer.startWith.length > 0);
      figure.replaceChildren(...(answer.startWith.length > 0 ? closed(answer) : open(answer, button, toForm)));
    },
  };
}

function open({ address }, button, toForm) {
  const code = `${rooted("/stage/qr.svg")}?${toForm ? "form&" : ""}of=${encodeURIComponent(address)}`;  // another address is another picture
  button.replaceChildren(el("img", { src: code, alt: `QR code of the ${toForm ? "form" : "shop"}'s address`, width: 240, height: 240 }));
  return [button, el("figcaption", {}, el("strong", {}, toForm ? "Your finding" : "Open the shop"), addressCode(address))];
}

function closed({ address, startWith, advice }) {
  return [el("figcaption", {}, el("strong", {}, "Phones cannot reach this address: ", addressCode(address)),
    el("p", {}, advice ?? "Restart with"),
    el("ul.stage-settings", {}, ...startWith.map((setting) => el("li", {}, el("code", {}, setting)))))];
}

/** People type the address from the projector, so a line breaks only before its port or path, or else after a dot of its host. */
export function addressCode(address) {
  const parts = address.replace(/^https?:\/\//, "").replace(/\/$/, "").split(/(?=:\d+(?:\/|$)|\/)/);
  const withBreaks = (part) => part.split(/(?<=\.)/).flatMap((label) => [label, el("wbr")]);
  return el("code", {}, ...parts.map((part) => el("span.whole", {}, ...withBreaks(part))));
}
