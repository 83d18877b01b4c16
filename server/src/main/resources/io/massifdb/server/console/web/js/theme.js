// Light or dark: as the system has it, until the user chooses.

const KEY = 'massif-theme';
const systemIsDark = matchMedia('(prefers-color-scheme: dark)');
const root = document.documentElement;

export function isDark() {
  return root.dataset.theme ? root.dataset.theme === 'dark' : systemIsDark.matches;
}

export function toggleTheme() {
  root.dataset.theme = isDark() ? 'light' : 'dark';
  storage()?.setItem(KEY, root.dataset.theme);
  announce();
}

export function restoreTheme() {
  const chosen = storage()?.getItem(KEY);
  if (chosen) root.dataset.theme = chosen;
  systemIsDark.addEventListener('change', announce);
}

/** The present value of a colour of theme.css, for drawing on a canvas. */
export function colour(name) {
  const probe = document.body.appendChild(document.createElement('span'));
  probe.style.color = `var(--${name})`;
  const value = getComputedStyle(probe).color;
  probe.remove();
  return value;
}

function announce() {
  dispatchEvent(new Event('themechange'));
}

function storage() {
  try {
    return localStorage;
  } catch {
    return null; // The browser forbids it; the choice lasts until the page is loaded again.
  }
}
