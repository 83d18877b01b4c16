// The links that are down or slow, and the nodes through which their messages pass.
import { ago, dateAndClock } from '../format.js';
import { card, twoLines } from '../parts/blocks.js';
import { table } from '../parts/table.js';

const CAUSES = { silent: 'No answer', unreachable: 'Connections fail', slow: 'Slow' };

export function detourCard({ detours, time }) {
  const node = (title, field) => ({ title, value: (detour) => detour[field], cell: (detour) => `Node ${detour[field]}` });
  return detours.length > 0 && card(
    { name: 'detours', title: 'Detours', hint: 'Messages that pass through a third node until the direct link works again' },
    table({
      rows: detours,
      rowKey: ({ from, to }) => `${from} ${to}`,
      columns: [
        node('From', 'from'),
        node('To', 'to'),
        node('Via', 'via'),
        { title: 'Since', value: ({ since }) => since, cell: ({ since }) => twoLines(ago(since, time), dateAndClock(since)) },
        { title: 'Direct link', value: ({ cause }) => CAUSES[cause] ?? cause },
      ],
    }));
}
