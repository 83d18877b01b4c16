// Statements by their cost, or the one that the address names.
import { count, duration } from '../format.js';
import { card, finder, matches, twoLines } from '../parts/blocks.js';
import { icon } from '../parts/icons.js';
import { poll } from '../parts/poll.js';
import { sqlExcerpt } from '../parts/sql.js';
import { empty, loaded } from '../parts/states.js';
import { table } from '../parts/table.js';
import { link } from '../router.js';
import { statementDetails } from '../statements/details.js';
import { combined, timeBar, timeBreakdown } from '../statements/time-spent.js';
import { h } from '../view.js';

export function Statements({ params }) {
  return poll('statements', 5000, (answer) =>
    loaded(answer, ({ statements }) => (params.id ? one(statements, params) : list(statements, params.find))));
}

function one(statements, { id, user, database }) {
  const statement = statements.find((s) => s.queryid === id && s.user === user && s.database === database);
  return [
    h('a.back', { href: link('statements') }, icon('back'), 'All statements'),
    statement
      ? statementDetails(statement)
      : h('div.card', empty('This statement is not among the most costly', 'The statistics may have been reset.')),
  ];
}

function list(statements, find) {
  const rows = statements.filter((s) => matches(find, s.query, s.user, s.database));
  const longest = Math.max(...rows.map((s) => s.total_ms));
  return [
    rows.length > 0
      && card({ name: 'time', title: 'Where the time went', hint: 'Of the statements below' }, timeBreakdown(combined(rows))),
    card(
      {
        name: 'statements', title: 'Most costly statements', tools: finder('Find a statement', find),
        hint: 'Since the nodes started or the statistics were reset',
      },
      table({
        rows,
        rowKey: (s) => s.queryid && `${s.queryid} ${s.user} ${s.database}`,
        sortBy: 'Total',
        whenEmpty: empty(find ? 'No statement matches' : 'No statement has run yet'),
        columns: [
          { title: 'Statement', wide: true, value: (s) => s.query, cell: (s) => twoLines(text(s), `${s.user}@${s.database}`) },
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
function text({ queryid: id, query, user, database }) {
  return id == null ? h('span.muted', query) : h('a.plain', { href: link('statements', { id, user, database }) }, sqlExcerpt(query));
}
