// Statements by their cost, or the one that the address names.
import { withQuery } from '../api.js';
import { count, duration } from '../format.js';
import { card, choice, finder, matches, twoLines } from '../parts/blocks.js';
import { icon } from '../parts/icons.js';
import { poll } from '../parts/poll.js';
import { sqlExcerpt } from '../parts/sql.js';
import { empty, loaded } from '../parts/states.js';
import { table } from '../parts/table.js';
import { link, setParams } from '../router.js';
import { statementDetails } from '../statements/details.js';
import { combined, timeBar, timeBreakdown } from '../statements/time-spent.js';
import { h } from '../view.js';

const PERIODS = [['5min', '5 min'], ['1h', '1 h'], ['24h', '24 h'], ['', 'Since the reset']];
const COVERED = { '5min': 'The last 5 minutes', '1h': 'The last hour', '24h': 'The last 24 hours' };

export function Statements({ params }) {
  const { id, period = '', find } = params;
  return h('div.stack',
    h('header.section-head.leading',
      id
        ? h('a.back', { href: link('statements', { period, find }) }, icon('back'), 'All statements')
        : h('p.muted', COVERED[period] ?? 'Since the nodes started or the statistics were reset'),
      choice('Time range', PERIODS, period, (chosen) => setParams({ period: chosen }))),
    // The key discards the figures of the former range at once.
    h('div', { key: period }, poll(withQuery('statements', { period }), 5000, (answer) =>
      loaded(answer, ({ statements }) => (id ? one(statements, params) : list(statements, params))))));
}

function one(statements, { id, user, database }) {
  const statement = statements.find((s) => s.queryid === id && s.user === user && s.database === database);
  return statement
    ? statementDetails(statement)
    : h('div.card', empty('This statement is not among the most costly', 'It may not have run in this time, or the statistics were reset.'));
}

function list(statements, { find, period }) {
  const rows = statements.filter((s) => matches(find, s.query, s.user, s.database));
  const longest = Math.max(...rows.map((s) => s.total_ms));
  return [
    rows.length > 0
      && card({ name: 'time', title: 'Where the time went', hint: 'Of the statements below' }, timeBreakdown(combined(rows))),
    card(
      {
        name: 'statements', title: 'Most costly statements', tools: finder('Find a statement', find),
        hint: 'Long lists are shortened; choose a statement for its full text',
      },
      table({
        rows,
        rowKey: (s) => s.queryid && `${s.queryid} ${s.user} ${s.database}`,
        sortBy: 'Total',
        whenEmpty: empty(find ? 'No statement matches' : 'No statement has run in this time'),
        columns: [
          { title: 'Statement', wide: true, value: (s) => s.query, cell: (s) => twoLines(text(s, { period, find }), `${s.user}@${s.database}`) },
          { title: 'Time by wait', cell: (s) => timeBar(s, longest) },
          { title: 'Total', value: (s) => s.total_ms, format: duration },
          { title: 'Mean', value: (s) => s.mean_ms, format: duration },
          { title: 'Longest', value: (s) => s.max_ms, format: duration },
          { title: 'Calls', value: (s) => s.calls, format: count },
          { title: 'Rows', value: (s) => s.rows, format: count },
          { title: 'Errors', value: (s) => s.errors, format: count },
        ],
      })),
  ];
}

/** Another role's statement has no id and no details for a user who may not see it. */
function text({ queryid: id, query, user, database }, kept) {
  return id == null ? h('span.muted', query) : h('a.plain', { href: link('statements', { id, user, database, ...kept }) }, sqlExcerpt(query));
}
