// The map: a row for each node and a column for each range, in the order of the keys.
import { bytes, compact, count, plural, rate } from '../format.js';
import { isMember } from '../parts/health.js';
import { empty, notice } from '../parts/states.js';
import { h } from '../view.js';
import { byName, hotAmong, keySpan, load, STATES } from './ranges.js';

const COLUMNS_MAX = 500;
/** A load below this is not drawn at full height, however idle the other ranges are. */
const FULL_LOAD_MIN = 20;

/** Draws those ranges of an answer of /api/ranges that pass `filter`. */
export function rangeMap({ nodes, ranges }, { filter = () => true, selected, onSelect }) {
  const wanted = ranges.filter(filter);
  if (wanted.length === 0) return empty(ranges.length ? 'No range matches' : 'No node has reported its ranges');
  const shown = wanted.slice(0, COLUMNS_MAX);
  const lanes = nodes.filter(isMember);
  const largest = Math.max(1, ...shown.map((range) => range.bytes));
  const scene = {
    lanes, selected, onSelect,
    isHot: hotAmong(ranges),
    fullLoad: Math.max(FULL_LOAD_MIN, ...shown.map(load)),
    width: (range) => 1 + Math.sqrt(range.bytes / largest),
    tabStop: shown.some(({ id }) => id === selected) ? selected : shown[0].id,
  };
  return h('div',
    wanted.length > shown.length
      && notice(`The map shows the first ${count(shown.length)} of ${count(wanted.length)} ranges. Find a table to see its own.`),
    h('div.map',
      h('div.map-lanes',
        h('div.map-top', 'Requests/s'),
        lanes.map((node) => laneHead(node, ranges)),
        h('div.map-foot', 'Range, size')),
      h('div.map-groups', { role: 'group', 'aria-label': 'Ranges; the arrow keys move between them', onKeyDown: moveFocus },
        byName(shown).map((group) => groupOfColumns(group, scene)))),
    legend());
}

function laneHead({ id, state }, ranges) {
  const leases = ranges.filter(({ leaseholder }) => leaseholder === id).length;
  return h('div.map-lane', { key: id, class: state },
    h('strong', `Node ${id}`), h('span', state === 'live' ? plural(leases, 'lease') : state));
}

function groupOfColumns({ name, database, ranges }, scene) {
  const flexGrow = ranges.reduce((total, range) => total + scene.width(range), 0);
  return h('div.map-group', { key: ranges[0].id, style: { flexGrow, '--ranges': ranges.length }, class: !database && 'internal' },
    h('div.map-name', { title: database ? `${name} in ${database}` : name }, name),
    h('div.map-columns', ranges.map((range) => column(range, scene))));
}

function column(range, { lanes, selected, onSelect, isHot, fullLoad, width, tabStop }) {
  const leaseLane = lanes.findIndex(({ id }) => id === range.leaseholder);
  const description = describe(range);
  return h('button.map-range', {
    key: range.id,
    class: [range.state, isHot(range) && 'hot'],
    style: { flexGrow: width(range) },
    title: description,
    tabIndex: range.id === tabStop ? 0 : -1,
    'aria-label': description,
    'aria-pressed': range.id === selected,
    'data-range': range.id,
    'data-leaseholder': range.leaseholder,
    onClick: () => onSelect(range.id === selected ? null : range.id),
  },
  h('span.map-load',
    load(range) >= 1 && h('small', compact(Math.round(load(range)))),
    h('i', { style: { '--share': load(range) / fullLoad } })),
  h('span.map-cells',
    lanes.map((node) => h('span.map-cell', { key: node.id, class: [role(range, node.id), node.state === 'unreachable' && 'lost'] })),
    leaseLane >= 0 && h('span.map-lease', { key: 'lease', style: { '--lane': leaseLane } })),
  h('span.map-foot', h('b', range.id), h('small', bytes(range.bytes))));
}

function role({ replicas, learners }, node) {
  if (learners.includes(node)) return 'learner';
  return replicas.includes(node) ? 'replica' : null;
}

function describe(range) {
  return [
    `Range ${range.id}: ${range.name}`,
    keySpan(range),
    STATES[range.state].text,
    range.leaseholder == null ? 'No leaseholder' : `Lease on node ${range.leaseholder}`,
    `${bytes(range.bytes)}, ${rate(load(range))} requests/s`,
  ].filter(Boolean).join('\n');
}

function moveFocus(event) {
  const columns = [...event.currentTarget.querySelectorAll('.map-range')];
  const at = columns.indexOf(event.target);
  const next = columns[{ ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: columns.length - 1 }[event.key]];
  if (!next) return;
  event.preventDefault();
  next.focus();
}

function legend() {
  const entries = [
    ['lease', 'Leaseholder'], ['replica', 'Replica'], ['learner', 'Catching up'], ['lost', 'Unreachable'],
    ['hot', 'Hot'], ['under_replicated', 'Under-replicated'], ['unavailable', 'Unavailable'],
  ];
  return h('ul.legend.map-legend', entries.map(([kind, text]) => h('li', h('i', { class: kind }), text)));
}
