// The subscriptions of all databases, on the page of jobs.
import { dateAndClock, duration } from '../format.js';
import { badge, card, twoLines } from '../parts/blocks.js';
import { table } from '../parts/table.js';
import { h } from '../view.js';

const TONES = { Running: 'ok', 'Not running': 'warning', Failing: 'critical' };

export function subscriptionsCard(subscriptions) {
  return card({ name: 'subscriptions', title: 'Subscriptions', hint: 'The lag is known after the first copy.' }, table({
    rows: subscriptions,
    rowKey: (it) => it.id,
    columns: [
      { title: 'Subscription', value: (it) => it.name, cell: (it) => twoLines(h('strong', it.name), `in ${it.database}`) },
      { title: 'State', value: state, cell: (it) => twoLines(badge(state(it), TONES[state(it)]), it.node && `node ${it.node}`) },
      { title: 'Last error', wide: true, cell: lastError },
      { title: 'Lag', value: (it) => it.lag_ms, format: duration },
    ],
  }));
}

function state({ enabled, node, last_error_code: code }) {
  if (!enabled) return 'Disabled';
  if (code) return 'Failing';
  return node ? 'Running' : 'Not running';
}

function lastError({ last_error: text, last_error_code: code, last_error_time: time }) {
  return code && twoLines(text.split('\n').map((line) => h('p.error.small', line)), `${code} on ${dateAndClock(time)}`);
}
