// The databases, and the tables and views of the chosen one, or the table that the address names.
import { withQuery } from '../api.js';
import { bytes, count } from '../format.js';
import { badge, card, finder, matches, meter, twoLines } from '../parts/blocks.js';
import { icon } from '../parts/icons.js';
import { poll } from '../parts/poll.js';
import { empty, loaded } from '../parts/states.js';
import { table } from '../parts/table.js';
import { link } from '../router.js';
import { tableDetails } from '../tables/details.js';
import { h } from '../view.js';

export function Databases({ params }) {
  return params.id ? one(params) : lists(params);
}

function one({ database, id }) {
  return h('div.stack', { key: id },
    h('a.back', { href: link('databases', { database }) }, icon('back'), 'All tables'),
    h('div', poll(withQuery('table', { database, id }), 10_000, (answer) => loaded(answer, (data) => tableDetails(data, database)))));
}

function lists(params) {
  return poll('databases', 5000, (answer) => loaded(answer, ({ databases }) => {
    const open = databases.filter((database) => database.may_connect).map(({ name }) => name);
    const chosen = params.database ?? (open.includes('massif') ? 'massif' : open[0]);
    return [
      card({ name: 'databases', title: 'Databases' }, databaseTable(databases, chosen)),
      chosen && card({ name: 'tables', title: `Tables of ${chosen}`, tools: finder('Find a table', params.find) },
        h('div', { key: chosen }, poll(withQuery('tables', { database: chosen, find: params.find }), 10_000, (tables) =>
          loaded(tables, (data) => tableTable(data.tables, params.find))))),
      chosen && poll(withQuery('views', { database: chosen }), 10_000, ({ data, error }) =>
        (error || data?.views.length > 0) && card({ name: 'views', title: `Views of ${chosen}` },
          loaded({ data: error ? null : data, error }, ({ views }) => viewTable(views, chosen, params.find)))),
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
  const page = (t) => link('databases', { database: t.database_name, id: t.table_id });
  const name = (t) => twoLines(h('a', { href: page(t) }, h('strong', t.table_name)),
    t.partitioned ? `${t.schema_name}, sum of its partitions` : t.schema_name);
  const size = (t) => meter(t.table_bytes / largest, bytes(t.table_bytes));
  // The map names partitions, so only its own page lists the ranges of a partitioned table.
  const ranges = (t) => h('a', { href: t.partitioned ? page(t) : link('ranges', { find: t.table_name }) }, count(t.ranges));
  return table({
    rows: tables.filter((t) => matches(find, qualified(t))),
    rowKey: (t) => qualified(t),
    sortBy: 'Size',
    whenEmpty: empty(find ? 'No table matches' : 'This database has no tables'),
    columns: [
      { title: 'Table', value: (t) => t.table_name, cell: name },
      { title: 'Size', value: (t) => t.table_bytes, cell: size },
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

function viewTable(views, database, find) {
  const name = (view) => h('a', { href: link('databases', { database, id: view.view_id }) }, h('strong', view.view_name));
  return table({
    rows: views.filter((view) => matches(find, `${view.schema_name}.${view.view_name}`)),
    rowKey: (view) => view.view_id,
    whenEmpty: empty('No view matches'),
    columns: [
      { title: 'View', value: (view) => view.view_name, cell: (view) => twoLines(name(view), view.schema_name) },
      { title: 'Owner', value: (view) => view.owner },
    ],
  });
}
