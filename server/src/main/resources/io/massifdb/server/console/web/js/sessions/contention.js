// Waits and conflicts that have ended, with the two statements and the key.
import { clock, duration, sentence } from '../format.js';
import { badge, twoLines } from '../parts/blocks.js';
import { empty } from '../parts/states.js';
import { table } from '../parts/table.js';
import { expandable } from '../statements/full-text.js';

export function contentionTable({ events }) {
  return table({
    rows: events,
    sortBy: 'Time',
    whenEmpty: empty('No recent waits or conflicts'),
    columns: [
      { title: 'Time', value: (event) => event.occurred_at, cell: (event) => clock(event.occurred_at) },
      { title: 'Kind', value: (event) => event.kind, cell: kind },
      { title: 'Table and key', value: (event) => event.table_name, cell: subject },
      { title: 'Statement', wide: true, cell: (event) => expandable(event.query) },
      { title: 'Other statement', wide: true, cell: (event) => expandable(event.blocking_query) },
      { title: 'Waited', value: (event) => event.wait_ms, format: duration },
    ],
  });
}

/** A key without a table is that of an advisory lock. */
function subject({ table_name: name, key }) {
  return name == null && key == null ? null : twoLines(name ?? 'Advisory lock', key);
}

function kind(event) {
  const tone = event.kind === 'lock wait' || event.retried ? 'warning' : 'critical';
  return twoLines(badge(sentence(event.kind), tone), event.retried && 'retried by the server');
}
