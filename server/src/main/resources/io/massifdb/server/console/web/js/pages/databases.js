// The databases, and the tables of the chosen one.
import { withQuery } from '../api.js';
import { bytes, count } from '../format.js';
import { badge, card, finder, matches, meter, twoLines } from '../parts/blocks.js';
import { poll } from '../parts/poll.js';
import { empty, loaded } from '../parts/states.js';
import { table } from '../parts/table.js';
import { link } from '../router.js';
import { h } from '../view.js';

export function Databases({ params }) {
  return poll('databases', 5000, (answer) => loaded(answer, ({ databases }) => {
    const open = databases.filter((database) => database.may_connect).map(({ name }) => name);
    const chosen = params.database ?? (open.includes('massif') ? 'massif' : open[0]);
    return [
      card({ name: 'databases', title: 'Databases' }, databaseTable(databases, chosen)),
      chosen && card({ name: 'tables', title: `Tables of ${chosen}`, tools: finder('Find a table', params.find) },
        h('div', { key: chosen }, poll(withQuery('tables', { database: chosen, find: params.find }), 10_000, (tables) =>
          loaded(tables, (data) => tableTable(data.tables, params.find))))),
    ];
  }));
}

function databaseTable(databases, chosen) {
  const title = ({ name, may_connect: mayConnect }) => {
    if (name === chosen) return h('span.tools', h('strong', name), badge('Shown', 'info'));
    return mayConnect ? h('a', { href: link('databases', { database: name }) }, name) : name;
  };
  return table({
    rows: databases,
    rowKey: (database) => database.name,
    whenEmpty: empty('No databases'),
    columns: [
      { title: 'Database', value: (database) => database.name, cell: title },
      { title: 'Owner', value: (database) => database.owner },
      { title: 'Connections', value: (database) => database.connections, format: count },
      { title: 'Commits', value: (database) => database.commits, format: count },
      { title: 'Rollbacks', value: (database) => database.rollbacks, format: count },
    ],
  });
}

function tableTable(tables, find) {
  const qualified = (t) => `${t.schema_name}.${t.table_name}`;
  const largest = tables.reduce((most, t) => Math.max(most, t.table_bytes), 0);
  const ranges = (t) => h('a', { href: link('ranges', { find: t.table_name }) }, count(t.ranges));
  return table({
    rows: tables.filter((t) => matches(find, qualified(t))),
    rowKey: (t) => qualified(t),
    sortBy: 'Size',
    whenEmpty: empty(find ? 'No table matches' : 'This database has no tables'),
    columns: [
      { title: 'Table', value: (t) => t.table_name, cell: (t) => twoLines(h('strong', t.table_name), t.schema_name) },
      { title: 'Size', value: (t) => t.table_bytes, cell: (t) => meter(t.table_bytes / largest, bytes(t.table_bytes)) },
      { title: 'Index size', value: (t) => t.index_bytes, format: bytes },
      { title: 'Rows (estimate)', value: (t) => t.estimated_rows, format: count },
      { title: 'Ranges', value: (t) => t.ranges, format: count, cell: ranges },
      { title: 'Full scans', value: (t) => t.seq_scan, format: count },
      { title: 'Index scans', value: (t) => t.idx_scan, format: count },
      { title: 'Rows read', value: (t) => t.rows_read, format: count },
      { title: 'Rows written', value: (t) => t.rows_written, format: count },
    ],
  });
}
