// @ts-check
// Opens the call that a link in Swagger UI's introduction leads to. Its own deep links need a reload, which would forget the passcode.

document.addEventListener("click", ({ target }) => {
  const link = target instanceof Element ? target.closest("a[href^='#operations-']") : null;
  if (!(link instanceof HTMLAnchorElement)) return;
  const toggle = document.querySelector(`${link.hash} button[aria-expanded="false"]`);
  if (toggle instanceof HTMLElement) toggle.click();
});
