// The small pieces that pages are made of. A tone is `ok`, `warning`, `critical`, `info` or none.
import { setParams } from '../router.js';
import { h } from '../view.js';

export function card({ name, title, hint, tools }, ...content) {
  return h('section.card', { id: name, 'aria-label': title },
    h('header', h('div', h('h2', title), hint && h('p.muted', hint)), tools && h('div.tools', tools)),
    ...content);
}

/** A row of large figures, each `{ label, value, detail, tone }`. */
export function figures(...items) {
  return h('dl.figures', items.map(({ label, value, detail, tone }) =>
    h('div.card', { class: tone }, h('dt', label), h('dd.value', value), h('dd.detail', detail))));
}

/** Pairs of a label and a value. */
export function facts(...pairs) {
  return h('dl.facts', pairs.filter(Boolean).map(([label, value]) => h('div', h('dt', label), h('dd', value))));
}

export function badge(text, tone) {
  return h('span.badge', { class: tone }, text);
}

/** A bar filled to `fraction`, with its figure as text. */
export function meter(fraction, text, tone) {
  const width = `${100 * Math.min(1, fraction || 0)}%`;
  return h('span.meter', { class: tone }, h('span.track', h('span', { style: { width } })), h('span.reading', text));
}

export function twoLines(first, second) {
  return h('div', h('div', first), h('div.muted.small', second));
}

/** Buttons of which one is pressed; `options` are pairs of a value and a label. */
export function choice(label, options, chosen, onChoose) {
  return h('div.choice', { role: 'group', 'aria-label': label }, options.map(([value, text]) =>
    h('button', { 'aria-pressed': value === chosen, onClick: () => onChoose(value) }, text)));
}

/** A search field whose text is the page's parameter `find`. */
export function finder(label, text) {
  // The field leads while the user types: the address follows a moment later.
  const follow = (field) => {
    if (field && field !== document.activeElement) field.value = text ?? '';
  };
  return h('input', {
    type: 'search', placeholder: label, 'aria-label': label, ref: follow,
    onInput: (event) => setParams({ find: event.target.value }),
  });
}

export function matches(find, ...texts) {
  return !find || texts.some((text) => text != null && String(text).toLowerCase().includes(find.toLowerCase()));
}
