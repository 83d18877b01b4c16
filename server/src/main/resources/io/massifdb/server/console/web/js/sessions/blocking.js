// Who blocks whom: each holder of a lock, with those who wait for it below.
import { since } from '../format.js';
import { empty } from '../parts/states.js';
import { expandable } from '../statements/full-text.js';
import { h } from '../view.js';
import { actions, stateBadge } from './session.js';

/** Draws an answer of /api/sessions. */
export function blockingTrees({ sessions, waits, time }) {
  const blocked = sessions.filter((session) => session.blocked_by.length > 0);
  if (blocked.length === 0) return empty('No session waits for a lock');

  const byPid = new Map(sessions.map((session) => [session.pid, session]));
  const drawn = new Set();
  const tree = (pid, parent) => {
    drawn.add(pid);
    const wait = waits.find((candidate) => candidate.pid === pid && candidate.blocking_pid === parent)
      ?? waits.find((candidate) => candidate.pid === pid);
    const waiters = blocked.filter((session) => session.blocked_by.includes(pid) && !drawn.has(session.pid));
    for (const waiter of waiters) drawn.add(waiter.pid);
    return h('li', { key: pid },
      byPid.has(pid) ? entry(byPid.get(pid), wait, time) : h('div.holder.muted', `Session ${pid}, which no node has reported`),
      waiters.length > 0 && h('ul', waiters.map((waiter) => tree(waiter.pid, pid))));
  };

  const holders = blocked.flatMap((session) => session.blocked_by).filter((pid) => !byPid.get(pid)?.blocked_by.length);
  // Sessions that are left over wait in a circle, until the deadlock is broken.
  const roots = [...holders, ...blocked.map((session) => session.pid)];
  return h('ul.blocking', roots.map((pid) => !drawn.has(pid) && tree(pid, null)).filter(Boolean));
}

function entry(session, wait, now) {
  const isBlocked = session.blocked_by.length > 0;
  return h('div', { class: isBlocked ? 'waiter' : 'holder' },
    h('div.tools',
      h('strong', `Session ${session.pid}`),
      stateBadge(session),
      h('span.muted', [session.user, session.application, `node ${session.node}`].filter(Boolean).join(' · ')),
      actions(session)),
    expandable(session.query, session.queryid),
    h('p.muted', isBlocked ? waitsFor(session, wait, now) : holds(session, now)));
}

function holds({ transaction_started: started }, now) {
  return started == null ? 'Holds the lock' : `Holds the lock, in a transaction that began ${since(started, now)} ago`;
}

function waitsFor(session, wait, now) {
  const start = wait?.waitstart ?? session.query_started;
  return ['Waits for ', lock(wait), `, behind ${session.blocked_by.join(', ')}`, start != null && `, for ${since(start, now)}`];
}

function lock(wait) {
  if (!wait) return 'a lock';
  const name = wait.table_name ? h('b', wait.table_name) : 'a table';
  const key = wait.key && h('code', wait.key);
  if (wait.locktype === 'advisory') return ['an advisory lock ', key];
  return wait.locktype === 'relation' ? [`${wait.mode} on `, name] : [key ? ['the row ', key] : 'a row', ' of ', name];
}
