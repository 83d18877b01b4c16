import { bytes, rate, UNKNOWN } from '../format.js';
import { facts } from '../parts/blocks.js';
import { h } from '../view.js';
import { keySpan, stateBadge } from './ranges.js';

/** The panel under the map for the chosen range. */
export function rangeDetails(ranges, id) {
  if (id == null) return null;
  const range = ranges.find((candidate) => candidate.id === id);
  if (!range) return h('div.range-details.muted', `There is no range ${id} at this time.`);
  return h('div.range-details',
    h('div.tools', h('h3', `Range ${id}: ${range.name}`), stateBadge(range)),
    facts(
      range.database && ['Database', range.database],
      range.tables.length > 0 && [range.tables.length === 1 ? 'Table' : 'Tables', range.tables.join(', ')],
      keySpan(range) && ['Keys', h('code', keySpan(range))],
      range.hot_key && ['Busiest key', h('code', range.hot_key)],
      ['Leaseholder', range.leaseholder == null ? UNKNOWN : `node ${range.leaseholder}`],
      ['Replicas on', range.replicas.join(', ')],
      ['Size', bytes(range.bytes)],
      ['Reads/s', rate(range.reads_per_second)],
      ['Writes/s', rate(range.writes_per_second)]));
}
