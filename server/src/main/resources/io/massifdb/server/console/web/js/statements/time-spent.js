// Where the time of statements went.
import { duration, percent } from '../format.js';
import { h } from '../view.js';

const PARTS = [
  { label: 'Execution', colour: 'accent', of: (s) => Math.max(0, s.total_ms - s.lock_ms - s.consensus_ms - s.oracle_ms) },
  { label: 'Locks', colour: 'amber', of: (s) => s.lock_ms },
  { label: 'Consensus', colour: 'blue', of: (s) => s.consensus_ms },
  { label: 'Oracle', colour: 'violet', of: (s) => s.oracle_ms },
];

const share = (part, spent) => (spent.total_ms ? 100 * part.of(spent) / spent.total_ms : 0);
const paint = (part) => `var(--${part.colour})`;

/** The times of several statements as those of one. */
export function combined(statements) {
  const total = (field) => [field, statements.reduce((ms, statement) => ms + statement[field], 0)];
  return Object.fromEntries(['total_ms', 'lock_ms', 'consensus_ms', 'oracle_ms'].map(total));
}

/** A bar in the colours of the parts, as long as `spent` is against `fullMs`. */
export function timeBar(spent, fullMs = spent.total_ms) {
  const text = PARTS.map((part) => `${part.label} ${percent(share(part, spent))}`).join(', ');
  return h('div.time-bar', { role: 'img', title: text, 'aria-label': text },
    h('div', { style: { width: `${fullMs ? 100 * spent.total_ms / fullMs : 0}%` } },
      PARTS.map((part) => h('span', { style: { width: `${share(part, spent)}%`, background: paint(part) } }))));
}

export function timeBreakdown(spent) {
  return h('div.breakdown',
    timeBar(spent),
    h('dl.facts', PARTS.map((part) => h('div',
      h('dt', h('i', { style: { background: paint(part) } }), part.label),
      h('dd', h('b', percent(share(part, spent))), ' ', h('span.muted', duration(part.of(spent))))))));
}
