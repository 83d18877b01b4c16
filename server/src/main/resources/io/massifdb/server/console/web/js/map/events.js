// What happened to ranges and nodes.
import { clock } from '../format.js';
import { empty } from '../parts/states.js';
import { h } from '../view.js';

const LISTED_MAX = 100;

export const KINDS = {
  split: { text: 'Split', colour: 'accent' },
  merge: { text: 'Merge', colour: 'accent' },
  move: { text: 'Move', colour: 'blue' },
  lease: { text: 'Lease', colour: 'violet' },
  failover: { text: 'Failover', colour: 'amber' },
  node_down: { text: 'Node down', colour: 'red' },
  node_up: { text: 'Node up', colour: 'green' },
};

/** The newest first, up to the time `at` if one is given. */
export function eventList(events, at, onChoose) {
  const listed = events.filter(({ time }) => at == null || time <= at).slice(-LISTED_MAX).reverse();
  if (listed.length === 0) return empty('Nothing has happened yet', 'Splits, moves and failovers appear here.');
  return h('ol.events', listed.map((event) =>
    h('li', { key: `${event.time} ${event.text}` },
      h('button', { onClick: () => onChoose(event), 'aria-current': event.time === at ? 'time' : null },
        h('time', clock(event.time)),
        h('span.kind', h('i', { class: event.kind, style: { background: `var(--${KINDS[event.kind].colour})` } }), KINDS[event.kind].text),
        h('span', event.text)))));
}
