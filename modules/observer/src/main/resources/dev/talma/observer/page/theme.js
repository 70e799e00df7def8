// @ts-check
// Light and dark.

const THEMES = ["auto", "light", "dark"];

/** @param {boolean} next whether to change to the next theme, instead of applying the chosen one */
export function theme(next) {
  const current = localStorage.getItem("theme") ?? "auto";
  const chosen = next ? THEMES[(THEMES.indexOf(current) + 1) % THEMES.length] : current;
  localStorage.setItem("theme", chosen);
  document.documentElement.dataset.theme = chosen;
  dispatchEvent(new Event("theme"));
}
