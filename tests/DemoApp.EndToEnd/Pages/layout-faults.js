// Layout.cs runs this function in a page. It returns a line for each text or control that is cut off, covered or drawn over another,
// for a page that scrolls, and for a console with several filled buttons.
/* global document, getComputedStyle, innerHeight, innerWidth, NodeFilter, requestAnimationFrame */
async ({ mayScroll, opensFolds }) => {
  const MAY_SCROLL = ".guide-text, .views > [role=tabpanel]:not(#view-overview), dialog, .replay-events, .team-commands";
  /** Where the guide lies on top, an opened fold or form may take the view's room. With more clusters, the overview may scroll. */
  const OPENED = `.guide:is(:not([data-panel=none]), [data-filled=finding], [data-form=strip]:has(details[open]),
    #stop:has(.stop:not([hidden])) + [data-form=strip])`;
  const MAY_SCROLL_IF_CROWDED = `${OPENED}, ${OPENED} + .panes #view-overview, [data-diagram=wide] #view-overview`;
  const CONTROLS = "button, select, input, iframe, img, .uplot";
  const MAX_GUIDE_LINES = 3;
  /** Browsers round the edges of a box differently. */
  const SLACK = 1.5;
  const WINDOW = { left: 0, top: mayScroll ? -Infinity : 0, right: innerWidth, bottom: mayScroll ? Infinity : innerHeight };

  // A dialog and the stage's answer cover the page on purpose.
  const root = document.querySelector("dialog[open], .stage-answer:not([hidden])") ?? document.body;
  // A container query cannot add the class visually-hidden, so a style sheet repeats its rules there.
  const isOnlySpoken = (element) => element.closest(".visually-hidden, .skip") || getComputedStyle(element).clipPath === "inset(50%)";
  const isShown = (element) => element.checkVisibility({ visibilityProperty: true }) && !isOnlySpoken(element);
  const intersect = (a, b) => ({
    left: Math.max(a.left, b.left), top: Math.max(a.top, b.top), right: Math.min(a.right, b.right), bottom: Math.min(a.bottom, b.bottom),
  });
  const hasArea = ({ left, top, right, bottom }) => right - left > SLACK && bottom - top > SLACK;
  const isWithinX = (box, frame) => box.left >= frame.left - SLACK && box.right <= frame.right + SLACK;
  const isWithinY = (box, frame) => box.top >= frame.top - SLACK && box.bottom <= frame.bottom + SLACK;

  /** A line's box is higher than its letters, so the boxes of neighbouring lines overlap. */
  function linesOf(node) {
    const range = document.createRange();
    range.selectNodeContents(node);
    return Array.from(range.getClientRects(), ({ left, top, right, bottom, height }) =>
      ({ left, top: top + height / 5, right, bottom: bottom - height / 5 })).filter(hasArea);
  }

  function textsOf(parent) {
    const texts = [], walker = document.createTreeWalker(parent, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const node = walker.currentNode, element = node.parentElement, isFolded = element.matches("details:not([open])");
      if (node.data.trim() && isShown(element) && !isFolded) texts.push({ name: node.data.trim(), element, boxes: linesOf(node) });
    }
    return texts;
  }

  function controlsOf(parent) {
    return Array.from(parent.querySelectorAll(CONTROLS)).filter(isShown)
      .map((element) => ({ name: element.textContent.trim() || element.localName, element, boxes: [element.getBoundingClientRect()] }));
  }

  /** Returns the part of a box that is in view, and whether the rest is out of reach. */
  function clip(box, element) {
    let seen = box, isCut = false, canScroll = false;
    for (let parent = element; parent !== document.body; parent = parent.parentElement) {
      const { overflowX, display } = getComputedStyle(parent);
      if (overflowX === "visible" || display === "contents") continue;
      const frame = parent.getBoundingClientRect();
      // The guide's filled button is the exception: nobody may have to scroll to it.
      canScroll ||= parent.matches(`${MAY_SCROLL}, ${MAY_SCROLL_IF_CROWDED}`) && !element.closest(".guide-button, .experiment-button");
      // On a phone, a wide table scrolls in its own box.
      const mayBeWider = mayScroll && parent.matches(".table-scroll, .prompt, .terminal td");
      isCut ||= (!mayBeWider && !isWithinX(seen, frame)) || (!canScroll && !isWithinY(seen, frame));
      seen = intersect(seen, frame);
    }
    isCut ||= hasArea(seen) && !(isWithinX(seen, WINDOW) && isWithinY(seen, WINDOW));
    return { seen, isCut };
  }

  function isCovered({ left, top, right, bottom }, element) {
    const own = element.closest("svg") ?? element, middle = (top + bottom) / 2;
    return [left + SLACK, (left + right) / 2, right - SLACK].some((x) => {
      const hit = document.elementFromPoint(x, middle);
      return hit !== null && !own.contains(hit) && !hit.contains(own);
    });
  }

  function findObscured() {
    const faults = [], drawn = [];
    for (const { name, element, boxes } of [...textsOf(root), ...controlsOf(root)]) {
      const clipped = boxes.map((box) => clip(box, element)), seen = clipped.map((part) => part.seen).filter(hasArea);
      // A hit test would miss the round corner of a button that is partly scrolled away.
      const whole = clipped.map((part) => part.seen).filter((box, i) => hasArea(box) && isWithinY(boxes[i], box));
      const isAnother = (other) => !other.element.contains(element) && !element.contains(other.element);
      const under = drawn.find((other) => isAnother(other) && other.seen.some((a) => seen.some((b) => hasArea(intersect(a, b)))));
      if (clipped.some(({ isCut }) => isCut)) faults.push(`cut off: ${name}`);
      else if (under) faults.push(`drawn over ${under.name}: ${name}`);
      else if (whole.some((box) => isCovered(box, element))) faults.push(`covered: ${name}`);
      drawn.push({ name, element, seen });
    }
    return faults;
  }

  /** A refusal or a failure keeps its whole reason, and the server then offers no button. A team reads the handout's whole text. */
  function findLongStep() {
    const step = document.querySelector("[aria-label=Outline]:not([data-mode=team] *) .entry-panel:has(.guide-button:not([hidden]))");
    const texts = Array.from(step?.querySelectorAll("#caption > p, .guide-advice") ?? []).filter(isShown);
    const lines = texts.map((text) => Math.round(text.offsetHeight / parseFloat(getComputedStyle(text).lineHeight)))
      .reduce((sum, count) => sum + count, 0);
    return lines > MAX_GUIDE_LINES ? [`${lines} lines: ${texts.map((text) => text.textContent).join(" ")}`] : [];
  }

  function findPageFaults() {
    const { scrollWidth, scrollHeight } = document.documentElement;
    const filled = Array.from(document.querySelectorAll(".console .button")).filter(isShown).map((button) => button.textContent);
    return [
      scrollWidth > innerWidth && "the page scrolls sideways", !mayScroll && scrollHeight > innerHeight && "the page scrolls",
      filled.length > 1 && `filled buttons: ${filled.join(", ")}`,
    ].filter(Boolean);
  }

  const findAll = () => [...findObscured(), ...findLongStep(), ...findPageFaults()];

  /** An SVG is redrawn two frames after its box has changed, so a fault counts only if it lasts longer. */
  async function findLasting() {
    const before = findAll();
    if (before.length === 0) return [];
    for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
    const withoutDigits = (fault) => fault.replace(/\d+/g, ""), earlier = new Set(before.map(withoutDigits));
    return findAll().filter((fault) => earlier.has(withoutDigits(fault)));
  }

  /** Opens each fold with the folds inside it. The rows of a list all have the same fold, so only the first is opened. */
  async function findInFolds() {
    const faults = [], outermost = "details:not([open], details details, .operations > li + li *)";
    for (const fold of Array.from(root.querySelectorAll(outermost)).filter(isShown)) {
      const all = [fold, ...fold.querySelectorAll("details")];
      for (const inner of all) inner.open = true;
      faults.push(...(await findLasting()).map((fault) => `with ${fold.firstElementChild.textContent.slice(0, 40)}: ${fault}`));
      for (const inner of all) inner.open = false;
    }
    return faults;
  }

  await document.fonts.ready;
  const faults = await findLasting();
  return faults.length === 0 && opensFolds ? findInFolds() : faults;
};
