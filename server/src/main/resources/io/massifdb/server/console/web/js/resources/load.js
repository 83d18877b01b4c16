// What each node uses now, from the overview's answer.
import { bytes, duration, percent, plural, UNKNOWN } from '../format.js';
import { card, meter, twoLines } from '../parts/blocks.js';
import { isMember } from '../parts/health.js';
import { table } from '../parts/table.js';
import { h } from '../view.js';

/** From here on a meter is amber, as in OverloadProblems.java. */
const BUSY_PERCENT = 90;

const use = (node, measure) => node.resources?.use[measure];

/** "Node 1", or "Nodes 1, 2, 3". */
export const nodeNames = (ids) => `${ids.length > 1 ? 'Nodes' : 'Node'} ${ids.join(', ')}`;

export function loadCard({ nodes, problems }, tools) {
  const members = nodes.filter(isMember);
  const tone = (node, ...kinds) => problems.some((it) => it.node === node.id && kinds.includes(it.kind)) && 'warning';
  const figure = (title, measure, format, ...kinds) => ({
    title, format, value: (node) => use(node, measure),
    cell: (node) => h('span.toned', { class: tone(node, ...kinds) }, format(use(node, measure))),
  });
  const paused = figure('GC pauses', 'gc_percent', percent, 'overload_memory');
  return card({ name: 'load', title: 'Load of the nodes', hint: sharing(members) ?? 'In the last few seconds', tools }, table({
    rows: members,
    rowKey: (node) => node.id,
    columns: [
      { title: 'Node', value: (node) => node.id, cell: (node) => h('strong', `Node ${node.id}`) },
      ofProcess({ title: 'Processors busy', value: busy, cell: processors }),
      ofProcess({ ...paused, cell: (node) => twoLines(paused.cell(node), meanPause(node)) }),
      ofProcess(figure('Disk reads/s', 'disk_read_bytes', bytes)),
      figure('Disk writes/s', 'disk_written_bytes', bytes, 'overload_compaction'),
      figure('Sync', 'sync_ms', duration, 'overload_disk'),
      figure('Received/s', 'received_bytes', bytes),
      figure('Sent/s', 'sent_bytes', bytes),
      figure('Ping', 'ping_ms', duration),
    ],
  }));
}

function sharing(members) {
  const ids = members.find((node) => node.resources?.shared_process)?.resources.process_nodes;
  if (!ids) return null;
  return `${nodeNames(ids)} ${ids.length > 1 ? 'share one process' : 'shares its process with an application'},`
    + ' so processors, GC pauses and disk reads are those of the whole process';
}

/** A figure of the process stands only in the row of its first node. */
function ofProcess(column) {
  const cell = (node) => {
    const [first = node.id] = node.resources?.process_nodes ?? [];
    return first === node.id ? column.cell(node) : h('span.muted.small', `with node ${first}`);
  };
  return { ...column, cell };
}

function busy(node) {
  return use(node, 'busy_percent');
}

function processors(node) {
  const count = node.resources?.processors;
  if (count == null) return null;
  const share = busy(node);
  const all = Number.isInteger(count) ? plural(count, 'processor') : `${count} processors`;
  return twoLines(
    share == null ? UNKNOWN : meter(share / 100, percent(share), share >= BUSY_PERCENT && 'warning'),
    `${node.resources.shared_process ? 'process' : 'node'} uses ${percent(use(node, 'process_percent'))} of ${all}`);
}

function meanPause(node) {
  return use(node, 'gc_pause_ms') == null ? null : `${duration(use(node, 'gc_pause_ms'))} each`;
}
