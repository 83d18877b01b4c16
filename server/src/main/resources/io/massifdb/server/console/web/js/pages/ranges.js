// The map of ranges, and the busiest of them.
import { rate } from '../format.js';
import { hotAmong, keySpan, load } from '../map/ranges.js';
import { Replay } from '../map/replay.js';
import { badge, card, choice, finder, matches, twoLines } from '../parts/blocks.js';
import { empty } from '../parts/states.js';
import { table } from '../parts/table.js';
import { setParams } from '../router.js';
import { h } from '../view.js';

const BUSIEST = 6;

export function Ranges({ params: { find, only = '' } }) {
  return h(Replay, {
    find,
    filter: (range) => matches(find, range.name, range.database, ...range.tables) && (!only || range.state !== 'ok'),
    tools: [
      choice('Ranges shown', [['', 'All'], ['risk', 'At risk']], only, (chosen) => setParams({ only: chosen })),
      finder('Find a table', find),
    ],
    beside: busiest,
  });
}

function keys(range) {
  return [keySpan(range), range.hot_key && `mostly ${range.hot_key}`].filter(Boolean).join(', ');
}

function busiest(ranges, select) {
  const isHot = hotAmong(ranges);
  const name = (range) => h('span.tools',
    h('button.link', { onClick: () => select(range.id) }, range.name), isHot(range) && badge('Hot', 'hot'));
  return card({ name: 'busiest', title: 'Busiest ranges', hint: 'By requests at the leaseholder' }, table({
    rows: ranges.filter((range) => load(range) > 0).sort((a, b) => load(b) - load(a)).slice(0, BUSIEST),
    rowKey: (range) => range.id,
    whenEmpty: empty('No range has any load'),
    columns: [
      { title: 'Range', cell: (range) => range.id },
      { title: 'Table and keys', cell: (range) => twoLines(name(range), keys(range)) },
      { title: 'Lease', cell: (range) => range.leaseholder && `node ${range.leaseholder}` },
      { title: 'Reads/s', value: (range) => range.reads_per_second, format: rate },
      { title: 'Writes/s', value: (range) => range.writes_per_second, format: rate },
    ],
  }));
}
