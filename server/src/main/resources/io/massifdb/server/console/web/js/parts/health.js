// The words and tones for the state of the cluster and of its nodes.
import { plural, sentence } from '../format.js';
import { link } from '../router.js';
import { h } from '../view.js';
import { badge } from './blocks.js';
import { icon } from './icons.js';

const STATUS = { ok: 'Healthy', warning: 'Needs attention', critical: 'Critical' };
const NODE_TONES = {
  live: 'ok', running: 'ok', starting: 'info', draining: 'info', decommissioning: 'info',
  stalled: 'warning', paused: 'warning', unreachable: 'critical', killed: 'critical', isolated: 'critical',
};
// The page that explains a kind of problem.
const DETAILS = [
  [/_ranges$/, 'ranges', 'See the map'],
  [/^(backup|schedule)_/, 'backups', 'See the backups'],
  [/^overload_/, 'resources', 'See the resources'],
  [/^ttl_/, 'jobs', 'See the jobs'],
  [/^slot_/, 'slots', 'See the slots'],
];

export function healthBadge({ data, error }) {
  if (error) return badge('State unknown', 'critical');
  return data ? badge(STATUS[data.status], data.status) : badge('Connecting');
}

export function nodeBadge(state) {
  return badge(state === 'isolated' ? 'Cut off' : sentence(state), NODE_TONES[state]);
}

export function isMember(node) {
  return node.state !== 'decommissioned' && node.state !== 'retired';
}

export function healthBanner({ status, problems }) {
  return h('section.banner', { id: 'health', class: status, 'aria-label': 'Health' },
    icon(status),
    problems.length === 0
      ? h('div', h('h2', 'The cluster is healthy'), h('p', 'Every node answers, and every range has its replicas.'))
      : h('div', h('h2', plural(problems.length, 'problem')), h('ul', problems.map(problem))));
}

function problem({ kind, text }) {
  const [, page, label] = DETAILS.find(([kinds]) => kinds.test(kind)) ?? [];
  return h('li', { 'data-kind': kind }, sentence(text), page && h('a', { href: link(page) }, label));
}
