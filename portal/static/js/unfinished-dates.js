// Holds back a form while a day or a time in it is half typed or does not exist. Browsers send such a field as empty,
// which can mean "now" or "no end". Without script their own checks hold it back, in their own words.
for (const input of document.querySelectorAll("[data-unfinished]")) {
  input.form.noValidate = true;
  // It captures, so that no other script takes the form for sent.
  input.form.addEventListener("submit", holdBack, { capture: true });
  // Emptying a half-typed field changes no value, so only the key tells of it.
  for (const kind of ["input", "keyup"]) {
    input.addEventListener(kind, () => input.validity.badInput || unmark(input));
  }
}

function holdBack(event) {
  const inputs = [...event.target.querySelectorAll("[data-unfinished]")];
  const unfinished = inputs.filter((input) => input.validity.badInput && !input.closest("[hidden]"));
  inputs.forEach(unmark);
  if (!unfinished.length) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  unfinished.forEach(mark);
  unfinished[0].focus();
}

function mark(input) {
  const field = input.closest(".field");
  field.querySelector(".error")?.remove();
  const error = document.createElement("p");
  error.id = `${input.id}-error`;
  error.className = "error error--unfinished";
  error.setAttribute("role", "alert");
  error.textContent = input.dataset.unfinished;
  input.before(error);
  field.classList.add("field--wrong");
  input.closest("details")?.setAttribute("open", "");
  input.setAttribute("aria-invalid", "true");
  input.setAttribute("aria-errormessage", error.id);
}

function unmark(input) {
  const error = input.closest(".field").querySelector(".error--unfinished");
  if (!error) return;
  error.closest(".field").classList.remove("field--wrong");
  error.remove();
  input.removeAttribute("aria-invalid");
  input.removeAttribute("aria-errormessage");
}
