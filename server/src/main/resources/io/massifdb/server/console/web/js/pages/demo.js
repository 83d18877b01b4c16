// In `massif demo` only: a bank load, faults by a click, and the map that heals.
import { post } from '../api.js';
import { THROUGHPUT } from '../charts/catalog.js';
import { Chart } from '../charts/chart.js';
import { clock, count, plural } from '../format.js';
import { Replay } from '../map/replay.js';
import { badge, card, facts } from '../parts/blocks.js';
import { toast } from '../parts/feedback.js';
import { nodeBadge } from '../parts/health.js';
import { icon } from '../parts/icons.js';
import { poll } from '../parts/poll.js';
import { loaded } from '../parts/states.js';
import { h } from '../view.js';

const FAULTS = [
  ['kill', 'Kill', 'Stop it at once, as a crash does'],
  ['pause', 'Pause', 'Freeze it with its connections open'],
  ['isolate', 'Cut off', 'Let it run without a network to the others'],
];

export function Demo() {
  return h('div.stack',
    poll('demo', 1000, (answer) => loaded(answer, ({ bank, nodes }) => h('div.halves', bankCard(bank), faultCard(nodes)))),
    h(Replay, { beside: throughput }));
}

function throughput() {
  return poll('charts?minutes=3', 1000, (answer) => loaded(answer, (data) => h(Chart, { ...THROUGHPUT, data })));
}

function act(route, fields) {
  post(`demo/${route}`, fields).catch((error) => toast(error.message));
}

function bankCard(bank) {
  const toggle = h('button', { class: !bank.running && 'primary', onClick: () => act('bank', { action: bank.running ? 'stop' : 'start' }) },
    icon(bank.running ? 'pause' : 'play'), bank.running ? 'Stop the load' : 'Start the load');
  return card({ name: 'bank', title: 'Bank', hint: `Transfers between ${plural(bank.accounts, 'account')}`, tools: toggle },
    h('div.bank',
      h('div.tools', h('span.total', { class: bank.total == null && 'muted' }, count(bank.total)), verdict(bank)),
      facts(
        ['Expected total', count(bank.expected_total)],
        ['Last checked', clock(bank.checked_at)],
        ['Transfers', count(bank.transfers)],
        ['Failed', count(bank.failures)]),
      bank.running && bank.error && h('p.error.small', bank.error)));
}

function verdict({ checks, wrong_totals: wrong }) {
  if (wrong) return badge(`Wrong in ${count(wrong)} of ${plural(checks, 'check')}`, 'critical');
  return checks ? badge(`The same total in ${plural(checks, 'check')}`, 'ok') : badge('Not checked yet');
}

function faultCard(nodes) {
  return card({ name: 'faults', title: 'Faults', hint: 'A range works while most of its replicas do' },
    h('ul.faults', nodes.map(({ id, state }) =>
      h('li.tools', { key: id }, h('strong', `Node ${id}`), nodeBadge(state), h('div.tools.actions', faultButtons(id, state))))));
}

function faultButtons(node, state) {
  const button = ([action, text, title], look) => h('button.small', {
    class: look, title, disabled: state === 'starting', 'aria-label': `${text} node ${node}`,
    onClick: () => act('node', { node, action }),
  }, text);
  return state === 'running' ? FAULTS.map((fault) => button(fault)) : [button(['restore', 'Restore', 'Bring it back'], 'primary')];
}
