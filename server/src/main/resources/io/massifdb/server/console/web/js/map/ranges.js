// What the map and the lists beside it say about a range.
import { sum } from '../format.js';
import { badge } from '../parts/blocks.js';

const HOT_FROM_PER_SECOND = 20;
const HOT_TIMES_THE_OTHERS = 4;

export const STATES = {
  ok: { text: 'Available', tone: 'ok' },
  under_replicated: { text: 'Under-replicated', tone: 'warning' },
  unavailable: { text: 'Unavailable', tone: 'critical' },
};

export function stateBadge({ state }) {
  return badge(STATES[state].text, STATES[state].tone);
}

/** Requests per second; null if unknown. */
export function load(range) {
  return sum([range.reads_per_second, range.writes_per_second]);
}

/** A test for ranges with several times the mean load of the others. */
export function hotAmong(ranges) {
  const total = sum(ranges.map(load)) ?? 0;
  return (range) => load(range) >= HOT_FROM_PER_SECOND
    && load(range) * (ranges.length - 1) >= HOT_TIMES_THE_OTHERS * (total - load(range));
}

export function keySpan({ start, end }) {
  return start == null && end == null ? null : `${start ?? '…'} to ${end ?? '…'}`;
}

/** Runs of neighbours with one name. A range that holds further tables stays with those of its main one. */
export function byName(ranges) {
  const groups = [];
  for (const range of ranges) {
    const last = groups.at(-1);
    const name = range.tables.length > 1 ? range.name.replace(/ \+\d+$/, '') : range.name;
    if (last?.name === name && last.database === range.database) last.ranges.push(range);
    else groups.push({ name, database: range.database, ranges: [range] });
  }
  return groups.map((group) => (group.ranges.length === 1 ? { ...group, name: group.ranges[0].name } : group));
}
