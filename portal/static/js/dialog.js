// Opens dialogs from links with data-dialog, and asks before a form with data-confirm is sent.
// Without script the link leads to a page, and so does the form: its question is sent along.

document.addEventListener("click", (event) => {
  const link = event.target.closest("a[data-dialog]");
  const dialog = link && document.getElementById(link.dataset.dialog);
  if (!dialog || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  dialog.showModal();
});

document.addEventListener("submit", (event) => {
  const form = event.target;
  if (!form.dataset.confirm || form.dataset.confirmed) return;
  event.preventDefault();
  ask(form, event.submitter);
});

function ask(form, pressed) {
  const dialog = document.createElement("dialog");
  const question = document.createElement("h2");
  question.id = "confirm-question";
  question.textContent = form.dataset.confirm;
  dialog.setAttribute("aria-labelledby", question.id);
  const yes = button(form.elements.ask_label.value, pressed ? pressed.className : "btn btn-primary");
  const no = button(form.dataset.cancel, "btn btn-plain");
  const row = document.createElement("div");
  row.className = "buttons";
  row.append(yes, no);
  dialog.append(question, row);
  if (form.elements.ask_about) {
    const about = document.createElement("p");
    about.id = "confirm-about";
    about.textContent = form.elements.ask_about.value;
    dialog.setAttribute("aria-describedby", about.id);
    question.after(about);
  }
  document.body.append(dialog);
  yes.classList.remove("btn-small");
  yes.addEventListener("click", () => {
    form.dataset.confirmed = "yes";
    form.querySelectorAll("input[name^=ask_]").forEach((input) => input.remove());
    form.requestSubmit(pressed);
    no.disabled = true;
    // Not at once: the second click of a double click would open a link behind the dialog.
    setTimeout(() => dialog.close(), 1000);
  });
  no.addEventListener("click", () => dialog.close());
  dialog.addEventListener("close", () => dialog.remove());
  dialog.showModal();
  no.focus();
}

function button(label, className) {
  const made = document.createElement("button");
  made.type = "button";
  made.className = className;
  made.textContent = label;
  return made;
}
