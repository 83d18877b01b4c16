// One table or view: its size, its definition, its partitions and its ranges.
import { bytes, count, plural, rate, sentence } from '../format.js';
import { keySpan, stateBadge } from '../map/ranges.js';
import { card, figures, twoLines } from '../parts/blocks.js';
import { sqlBlock } from '../parts/sql.js';
import { empty } from '../parts/states.js';
import { table } from '../parts/table.js';
import { link } from '../router.js';
import { h } from '../view.js';

const PARTITIONS_NAMED = 3;

export function tableDetails({ definition, size, ranges }, database) {
  const { schema, name, kind, owner, sql, parent_id: parent, partitions } = definition;
  const stored = kind !== 'view';
  const partitioned = kind === 'partitioned table';
  const page = (id, text) => h('a', { href: link('databases', { database, id }) }, text);
  const extent = partitioned ? `of ${plural(partitions.length, 'partition')}` : 'one replica, uncompressed';
  return [
    h('header.section-head', { id: 'table' },
      h('div', h('h2', `${schema}.${name}`), h('p.muted', `${sentence(kind)} in the database ${database}, owned by ${owner}`)),
      parent != null && page(parent, 'The table of which it is a partition')),
    stored && figures(
      { label: 'Size', value: bytes(size?.table_bytes), detail: extent },
      { label: 'Index size', value: bytes(size?.index_bytes), detail: 'without the primary key' },
      { label: 'Rows', value: count(size?.rows), detail: 'an estimate' },
      { label: 'Ranges', value: count(ranges.length), detail: leases(ranges) }),
    card({ name: 'definition', title: 'Definition', hint: !stored && 'A view stores no rows, so it has no size and no ranges' }, sqlBlock(sql)),
    partitioned && card({ name: 'partitions', title: 'Partitions' }, table({
      rows: partitions,
      rowKey: (partition) => partition.table_id,
      whenEmpty: empty('No partitions yet'),
      columns: [
        { title: 'Partition', value: (partition) => partition.name, cell: (partition) => page(partition.table_id, partition.name) },
        { title: 'Bound', wide: true, value: (partition) => partition.bound, cell: (partition) => h('code.sql', partition.bound) },
      ],
    })),
    stored && card(
      {
        name: 'ranges', title: 'Ranges', hint: 'Size and load are those of the whole range. Keys need the right to read the table.',
        tools: !partitioned && h('a', { href: link('ranges', { find: `${schema}.${name}` }) }, 'See the map'),
      },
      rangeTable(ranges, partitioned)),
  ];
}

function leases(ranges) {
  const nodes = new Set(ranges.map((range) => range.leaseholder).filter((node) => node != null));
  return nodes.size ? `with leases on ${plural(nodes.size, 'node')}` : 'no lease is known';
}

function rangeTable(ranges, partitioned) {
  const others = (range) => range.other_tables > 0 && `shared with ${plural(range.other_tables, 'other table')}`;
  const named = ({ tables }) =>
    tables.slice(0, PARTITIONS_NAMED).join(', ') + (tables.length > PARTITIONS_NAMED ? ` +${tables.length - PARTITIONS_NAMED}` : '');
  return table({
    rows: ranges,
    rowKey: (range) => range.id,
    whenEmpty: empty('No ranges'),
    columns: [
      { title: 'Range', value: (range) => range.id },
      ...(partitioned ? [{ title: 'Partitions', value: named, cell: (range) => twoLines(named(range)) }] : []),
      { title: 'Keys', wide: true, cell: (range) => twoLines(h('code.sql', keySpan(range) ?? '… to …'), others(range)) },
      { title: 'State', value: (range) => range.state, cell: stateBadge },
      { title: 'Lease', value: (range) => range.leaseholder, cell: (range) => range.leaseholder && `node ${range.leaseholder}` },
      { title: 'Replicas on', value: (range) => range.replicas.join(', ') },
      { title: 'Size', value: (range) => range.bytes, format: bytes },
      { title: 'Reads/s', value: (range) => range.reads_per_second, format: rate },
      { title: 'Writes/s', value: (range) => range.writes_per_second, format: rate },
    ],
  });
}
