// Sends a form once when its button is clicked twice. The browser would show the answer to the
// second click: that the thing is done already, or gone.
const PAUSE = 1000;
const sentAt = new WeakMap();

// On the window, so that other scripts have held a form back by then if they want to.
window.addEventListener("submit", (event) => {
  const form = event.target;
  if (event.defaultPrevented || form.getAttribute("method") !== "post") return;
  const button = event.submitter ?? form;
  if (event.timeStamp - (sentAt.get(button) ?? -PAUSE) < PAUSE) event.preventDefault();
  else sentAt.set(button, event.timeStamp);
});

// The first click can put another button under the pointer: a dialog's, or one of the next page.
const DECISIVE = "dialog button, form[method=post] button:not([type=button])";
window.addEventListener("click", (event) => {
  if (event.detail < 2 || !event.target.closest(DECISIVE)) return;
  event.preventDefault();
  event.stopPropagation();
}, { capture: true });
