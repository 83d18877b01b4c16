// The replication slots, and how close each is to losing its history.
import { dateAndClock, duration, percent } from '../format.js';
import { badge, card, meter, twoLines } from '../parts/blocks.js';
import { poll } from '../parts/poll.js';
import { empty, loaded } from '../parts/states.js';
import { SLOT_LAG_WARNING } from '../parts/summaries.js';
import { table } from '../parts/table.js';
import { h } from '../view.js';

const TONES = { Active: 'ok', Lost: 'critical' };
const HINT = 'A slot that falls behind by replication.max_slot_lag is lost. Superusers and members of pg_read_all_stats see the lag.';

export function Slots() {
  return poll('slots', 2000, (answer) => loaded(answer, ({ time, slots }) =>
    card({ name: 'slots', title: 'Replication slots', hint: HINT }, table({
      rows: slots.map((slot) => ({ ...slot, ...progress(slot, time) })),
      rowKey: (it) => it.name,
      whenEmpty: empty('No replication slots', 'Each consumer of a change stream has one.'),
      columns: [
        { title: 'Slot', value: (it) => it.name, cell: (it) => twoLines(h('strong', { title: it.name }, it.name), place(it)) },
        { title: 'State', value: state, cell: (it) => twoLines(badge(state(it), TONES[state(it)]), reader(it)) },
        { title: 'Lag', value: (it) => it.lag, format: duration },
        { title: 'Share of the limit', value: (it) => it.share, cell: share },
        { title: 'Lost unless it advances', value: (it) => it.left, cell: deadline },
      ],
    }))));
}

function progress({ lost, held_from: from, expires }, now) {
  if (lost || from == null) return {};
  return { lag: now - from, left: expires - now, share: Math.min(1, (now - from) / (expires - from)) };
}

function place({ database, temporary }) {
  return `${temporary ? 'temporary, ' : ''}in ${database ?? 'a dropped database'}`;
}

function state({ lost, active }) {
  if (lost) return 'Lost';
  return active ? 'Active' : 'Inactive';
}

function reader({ lost, pid, node }) {
  if (lost) return 'its consumer needs a new snapshot';
  return pid && `session ${pid} on node ${node}`;
}

function share({ share: used }) {
  return used == null ? null : meter(used, percent(100 * used), used > SLOT_LAG_WARNING ? 'warning' : null);
}

function deadline({ left, expires }) {
  return left == null ? null : twoLines(`in ${duration(left)}`, dateAndClock(expires));
}
