// Backups, schedules and slots as large figures, from the overview's answer.
import { ago, count, dateAndClock, duration, UNKNOWN } from '../format.js';

/** The share of its limit from which a slot's lag is a problem, as in BackupSummary.java. */
export const SLOT_LAG_WARNING = 0.25;

const UNREAD = { value: UNKNOWN, detail: 'not known to this node' };

export function lastBackupFigure({ time, backups: { last_success: last, never, late, schedules } }) {
  const label = 'Last backup';
  if (never) return { label, value: 'Never', detail: 'no backup has succeeded', tone: 'warning' };
  if (last == null) return { label, ...UNREAD };
  // Without a reading of the schedules, the node has no current one of the last backup either.
  const note = late ? ', overdue' : schedules ? '' : ', as last read';
  return { label, value: ago(last, time), detail: `ended ${dateAndClock(last)}${note}`, tone: late && 'warning' };
}

export function schedulesFigure({ backups: { schedules } }) {
  const label = 'Backup schedules';
  if (!schedules) return { label, ...UNREAD };
  const { total, failing, overdue, paused, not_cleaned_up: uncleaned } = schedules;
  const states = counted({ failing, overdue, 'unable to delete old backups': uncleaned, paused });
  return {
    label, value: count(total),
    detail: states.join(', ') || (total ? 'all on time' : 'none is set up'),
    tone: failing + overdue + uncleaned > 0 && 'warning',
  };
}

export function slotsFigure({ backups: { slots } }) {
  const label = 'Replication slots';
  if (!slots) return { label, ...UNREAD };
  const { total, lost, inactive, lag_millis: lag, lag_ratio: share } = slots;
  const states = [...counted({ lost, inactive }), ...(total > lost ? [`up to ${duration(lag)} behind`] : [])];
  return {
    label, value: count(total), detail: states.join(', ') || 'none is set up',
    tone: lost ? 'critical' : share > SLOT_LAG_WARNING && 'warning',
  };
}

function counted(states) {
  return Object.entries(states).filter(([, number]) => number > 0).map(([state, number]) => `${count(number)} ${state}`);
}
