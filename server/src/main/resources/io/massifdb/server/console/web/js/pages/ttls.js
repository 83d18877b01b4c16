// The tables of all databases whose rows expire, on the page of jobs.
import { count, dateAndClock, duration, plural, sentence } from '../format.js';
import { badge, card, twoLines } from '../parts/blocks.js';
import { table } from '../parts/table.js';
import { h } from '../view.js';

const TONES = { Scheduled: 'ok', Running: 'info', Disabled: 'warning', Failing: 'critical' };

export function ttlsCard(ttls) {
  return card({ name: 'ttls', title: 'Row-level TTL', hint: 'The lag is how long a table has been behind its schedule.' }, table({
    rows: ttls,
    rowKey: (it) => it.table_id,
    columns: [
      { title: 'Table', value: (it) => it.table_name, cell: (it) => twoLines(h('strong', it.table_name), `in ${it.database_name}`) },
      { title: 'State', value: state, cell: (it) => twoLines(badge(state(it), TONES[state(it)]), it.job_id && `job ${it.job_id}`) },
      { title: 'Last job', wide: true, value: (it) => it.last_finished, cell: lastJob },
      { title: 'Next run', value: (it) => it.next_run, cell: (it) => twoLines(dateAndClock(it.next_run), it.cron) },
      { title: 'Lag', value: (it) => it.lag_ms, format: duration },
    ],
  }));
}

// A table without a lag has no schedule, so its last error is no longer a problem.
function state({ state: name, error, lag_ms: lag }) {
  return error && lag != null && name !== 'disabled' ? 'Failing' : sentence(name);
}

function lastJob({ last_status: status, last_finished: time, rows_deleted: deleted, rows_left: left, error }) {
  if (!status) return 'None has ended';
  const rows = `${plural(deleted, 'row')} deleted${left ? `, ${count(left)} left` : ''}`;
  return [twoLines(rows, `${status} on ${dateAndClock(time)}`), error && h('p.error.small', error)];
}
