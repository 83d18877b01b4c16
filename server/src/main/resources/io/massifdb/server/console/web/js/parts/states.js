// What stands in for data that is not there: loading, failed, out of date, incomplete, empty.
import { clock, sentence } from '../format.js';
import { Fragment, h } from '../view.js';
import { icon } from './icons.js';

/** Draws an answer of `poll`, and says what is wrong with it. */
export function loaded({ data, error, received }, draw) {
  if (!data) return error ? failed(error) : loading();
  return h(Fragment,
    error && notice(`${sentence(error.message).replace(/\.$/, '')}. What you see is from ${clock(received)}.`),
    (data.notices ?? []).map((text) => notice(sentence(text))),
    h('div.stack', { class: error && 'stale' }, draw(data)));
}

export function notice(text) {
  return h('p.notice.warning', { role: 'status' }, icon('warning'), text);
}

export function empty(title, hint) {
  return h('div.empty', h('strong', title), hint && h('p', hint));
}

function loading() {
  return h('div.card.loading', { role: 'status', 'aria-label': 'Loading' }, h('span'), h('span'), h('span'));
}

function failed(error) {
  return h('div.card.empty.failed', { role: 'alert' },
    icon('critical'), h('strong', sentence(error.message)), h('p', 'The console keeps trying.'));
}
