// @ts-check
// Changes an element in place until it matches its new version. Elements that stay keep their focus, their caret and what was typed.

/** These attributes are the state of the open page, which the server does not know. */
const LOCAL_ATTRIBUTES = ["open", "tabindex"];

/**
 * Returns whether the field shows something other than what the server sent.
 * @param {HTMLInputElement} field
 */
export function isEdited(field) {
  return field.type === "number" && field.valueAsNumber !== Number(field.defaultValue);
}

/**
 * @param {Element} element
 * @param {Element} fresh
 */
export function morph(element, fresh) {
  if (element.isEqualNode(fresh)) return;
  // Once somebody has typed in a field, it no longer follows its value attribute.
  if (element instanceof HTMLInputElement && !isEdited(element)) element.value = fresh.getAttribute("value") ?? "";

  for (const name of element.getAttributeNames()) {
    if (!fresh.hasAttribute(name) && !LOCAL_ATTRIBUTES.includes(name)) element.removeAttribute(name);
  }
  for (const { name, value } of Array.from(fresh.attributes)) element.setAttribute(name, value);
  morphChildren(element, fresh);
}

/**
 * @param {Element} element
 * @param {Element} fresh
 */
function morphChildren(element, fresh) {
  const unmatched = Array.from(element.children);
  const children = Array.from(fresh.childNodes, (freshChild) => {
    const index = unmatched.findIndex((child) => freshChild instanceof Element && keyOf(child) === keyOf(freshChild));
    if (index < 0) return document.importNode(freshChild, true);
    const [child] = unmatched.splice(index, 1);
    morph(child, /** @type {Element} */ (freshChild));
    return child;
  });

  // Moving an element would take its focus away, so the new nodes are inserted around those that stay.
  for (const child of Array.from(element.childNodes)) {
    if (!children.includes(child)) child.remove();
  }
  for (const [index, child] of children.entries()) {
    if (element.childNodes[index] !== child) element.insertBefore(child, element.childNodes[index] ?? null);
  }
}

/** @param {Element} element */
function keyOf(element) {
  return `${element.tagName}#${element.id}.${element.getAttribute("class")}`;
}
