// One statement: its figures, its time by wait, and its plan.
import { count, dateAndClock, duration, plural } from '../format.js';
import { card, figures } from '../parts/blocks.js';
import { fullText } from './full-text.js';
import { planTree } from './plan.js';
import { timeBreakdown } from './time-spent.js';

export function statementDetails(statement) {
  const { query, user, database, calls, rows, errors, retries, last_error: lastError } = statement;
  return [
    card({ name: 'statement', title: 'Statement', hint: `Run by ${user} in the database ${database}, last on ${dateAndClock(statement.last_run)}` },
      fullText(query, statement.queryid)),
    figures(
      { label: 'Total time', value: duration(statement.total_ms), detail: 'over all nodes' },
      { label: 'Mean time', value: duration(statement.mean_ms), detail: `longest ${duration(statement.max_ms)}` },
      { label: 'Calls', value: count(calls), detail: plural(rows, 'row') },
      {
        label: 'Errors', value: count(errors), tone: errors && 'warning',
        detail: `${lastError ? `last ${lastError}, ` : ''}${count(retries)} retried`,
      }),
    card({ name: 'time', title: 'Where the time went' }, timeBreakdown(statement)),
    card({ name: 'plan', title: 'Plan', hint: 'The latest one. Rows are estimates and flow upwards; amber marks the scan of a whole table.' }, planTree(statement.plan)),
  ];
}
