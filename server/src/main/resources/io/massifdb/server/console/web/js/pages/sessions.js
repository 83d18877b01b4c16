// Who blocks whom, all sessions, and recent contention.
import { duration } from '../format.js';
import { card, finder, matches, twoLines } from '../parts/blocks.js';
import { poll } from '../parts/poll.js';
import { empty, loaded } from '../parts/states.js';
import { table } from '../parts/table.js';
import { blockingTrees } from '../sessions/blocking.js';
import { contentionTable } from '../sessions/contention.js';
import { actions, stateBadge } from '../sessions/session.js';
import { expandable } from '../statements/full-text.js';

export function Sessions({ params: { find } }) {
  return poll('sessions', 2000, (answer) => loaded(answer, (data) => [
    card({ name: 'blocking', title: 'Who blocks whom' }, blockingTrees(data)),
    card({ name: 'sessions', title: 'Sessions', tools: finder('Find a session', find) }, sessionTable(data, find)),
    card({ name: 'contention', title: 'Recent contention', hint: 'Lock waits, deadlocks and retries that have ended' },
      poll('contention', 5000, (contention) => loaded(contention, contentionTable))),
  ]));
}

function sessionTable({ sessions, time }, find) {
  const age = (start) => (start == null ? null : time - start);
  return table({
    rows: sessions.filter((s) => matches(find, s.pid, s.user, s.database, s.application, s.state, s.query)),
    rowKey: (s) => s.pid,
    whenEmpty: empty(find ? 'No session matches' : 'No client is connected'),
    columns: [
      { title: 'Session', value: (s) => s.pid, cell: (s) => twoLines(s.pid, `node ${s.node}`) },
      { title: 'Client', value: (s) => s.user, cell: (s) => twoLines(`${s.user}@${s.database}`, s.application || s.client) },
      { title: 'State', value: (s) => s.state, cell: (s) => twoLines(stateBadge(s), waitEvent(s)) },
      { title: 'Latest statement', wide: true, value: (s) => s.query, cell: (s) => expandable(s.query, s.queryid) },
      { title: 'Running for', value: (s) => (s.state === 'active' ? age(s.query_started) : null), format: duration },
      { title: 'Transaction', value: (s) => age(s.transaction_started), format: duration },
      { title: 'Actions', cell: actions },
    ],
  });
}

function waitEvent({ state, wait_event_type: type, wait_event: event }) {
  return state === 'active' && type && `${type}: ${event}`;
}
