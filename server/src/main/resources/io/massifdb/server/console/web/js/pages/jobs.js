// Schema changes, loads and other long work.
import { count, dateAndClock, percent, plural, sentence, since } from '../format.js';
import { badge, card, meter, twoLines } from '../parts/blocks.js';
import { poll } from '../parts/poll.js';
import { empty, loaded } from '../parts/states.js';
import { table } from '../parts/table.js';
import { expandable } from '../statements/full-text.js';
import { h } from '../view.js';
import { subscriptionsCard } from './subscriptions.js';
import { ttlsCard } from './ttls.js';

export const JOB_TONES = { running: 'info', reverting: 'info', succeeded: 'ok', failed: 'critical' };

export function Jobs({ overview }) {
  return poll('jobs', 2000, (answer) => loaded(answer, ({ jobs, subscriptions, ttls }) => [
    subscriptions.length > 0 && subscriptionsCard(subscriptions),
    ttls.length > 0 && ttlsCard(ttls),
    card({ name: 'jobs', title: 'Running and recent jobs' },
      jobTable(jobs, overview.data?.time, empty('No jobs', 'Backups, restores, index builds and COPY appear here.'))),
  ]));
}

export function jobTable(jobs, now, whenEmpty) {
  return table({
    rows: jobs,
    sortBy: 'Started',
    whenEmpty,
    columns: [
      { title: 'Job', value: (job) => job.kind, cell: (job) => twoLines(h('strong', job.kind), target(job)) },
      { title: 'Statement', wide: true, cell: (job) => [expandable(job.statement), job.error && h('p.error.small', job.error)] },
      { title: 'Status', value: (job) => job.status, cell: (job) => twoLines(badge(sentence(job.status), JOB_TONES[job.status]), job.phase) },
      { title: 'Progress', value: (job) => job.fraction, cell: progress },
      { title: 'Started', value: (job) => job.started, cell: (job) => twoLines(dateAndClock(job.started), time(job, now)) },
    ],
  });
}

function target({ table_name: name, database_name: database }) {
  return [name, database].filter(Boolean).join(' in ');
}

function progress({ fraction, rows_done: done, rows_total: total, status }) {
  const rows = done == null ? null : total == null ? plural(done, 'row') : `${count(done)} of ${plural(total, 'row')}`;
  return fraction == null ? rows : twoLines(meter(fraction, percent(100 * fraction), JOB_TONES[status]), rows);
}

function time({ started, finished, status }, now) {
  if (started == null) return null;
  if (finished != null) return `took ${since(started, finished)}`;
  return status === 'running' && now > started && `${since(started, now)} so far`;
}
