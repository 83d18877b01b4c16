// The last backup, the schedules, and the recent backups.
import { ago, dateAndClock, duration, sentence } from '../format.js';
import { badge, card, figures, twoLines } from '../parts/blocks.js';
import { poll } from '../parts/poll.js';
import { empty, loaded } from '../parts/states.js';
import { lastBackupFigure, schedulesFigure } from '../parts/summaries.js';
import { table } from '../parts/table.js';
import { expandable } from '../statements/full-text.js';
import { h } from '../view.js';
import { JOB_TONES, jobTable } from './jobs.js';

// The worst first.
const HEALTH = { failing: ['Failing', 'critical'], overdue: ['Overdue', 'warning'], paused: ['Paused'], ok: ['Active', 'ok'] };

export function Backups({ overview }) {
  return h('div.stack',
    overview.data && figures(lastBackupFigure(overview.data), schedulesFigure(overview.data)),
    h('div', poll('backups', 2000, (answer) => loaded(answer, ({ time, schedules, backups }) => [
      card({ name: 'schedules', title: 'Schedules' }, schedules ? scheduleTable(schedules, time) : empty('Only superusers see schedules')),
      card({ name: 'backups', title: 'Running and recent backups' }, jobTable(backups, time, schedules
        ? empty('No backups in the last 14 days')
        : empty('No backups that this role may see', 'Superusers and members of pg_read_all_stats see them.'))),
    ]))));
}

function scheduleTable(schedules, now) {
  const rank = ({ health }) => Object.keys(HEALTH).indexOf(health);
  return table({
    rows: schedules.toSorted((a, b) => rank(a) - rank(b)),
    rowKey: (it) => it.id,
    whenEmpty: empty('No schedules', 'CREATE SCHEDULE makes backups at set times.'),
    columns: [
      { title: 'Schedule', value: (it) => it.label, cell: (it) => twoLines(h('strong', { title: it.label }, it.label), recurrence(it)) },
      { title: 'State', value: rank, cell: (it) => twoLines(badge(...HEALTH[it.health]), it.running_job && `job ${it.running_job} has not ended`) },
      { title: 'Statement', wide: true, cell: statement },
      { title: 'Backed up to', value: (it) => it.backed_up_to, cell: (it) => backedUp(it.backed_up_to, now) },
      { title: 'Last run', value: (it) => it.last_run, cell: lastRun },
      { title: 'Next run', value: (it) => it.next_run, cell: (it) => nextRun(it.next_run, now) },
    ],
  });
}

function recurrence({ recurrence: every, full_recurrence: full }) {
  return full === 'ALWAYS' ? `${every}, always full` : `${every}, full ${full}`;
}

function backedUp(time, now) {
  return time == null ? 'Never' : twoLines(ago(time, now), dateAndClock(time));
}

function lastRun({ last_status: status, last_run: time }) {
  return status ? twoLines(badge(sentence(status), JOB_TONES[status]), dateAndClock(time)) : 'None has ended';
}

function nextRun(time, now) {
  if (time == null) return null;
  return twoLines(time > now ? `in ${duration(time - now)}` : `due for ${duration(now - time)}`, dateAndClock(time));
}

function statement({ command, last_error: error, cleanup_error: cleanup }) {
  return [
    expandable(command),
    error && h('p.error.small', error),
    cleanup && h('p.error.small', `Old backups were not deleted: ${cleanup}`),
  ];
}
