// Health at a glance, the charts, and the nodes.
import { CONNECTIONS, DISK, ERRORS, LATENCY, RANGES_AT_RISK, THROUGHPUT } from '../charts/catalog.js';
import { Chart } from '../charts/chart.js';
import { historySection } from '../charts/history.js';
import { bytes, count, percent, plural, rate, since, sum } from '../format.js';
import { card, figures, meter, twoLines } from '../parts/blocks.js';
import { healthBanner, isMember, nodeBadge } from '../parts/health.js';
import { loaded } from '../parts/states.js';
import { lastBackupFigure, schedulesFigure, slotsFigure } from '../parts/summaries.js';
import { table } from '../parts/table.js';
import { detourCard } from '../resources/detours.js';
import { loadCard } from '../resources/load.js';
import { link } from '../router.js';
import { h } from '../view.js';

const CHARTS = [THROUGHPUT, LATENCY, ERRORS, CONNECTIONS, RANGES_AT_RISK, DISK];
const LOCALITY = { title: 'Zone, region', value: ({ region, zone }) => `${region} ${zone}`, cell: ({ region, zone }) => twoLines(zone, region) };

export function Overview({ params, overview }) {
  return loaded(overview, (cluster) => [
    healthBanner(cluster),
    detourCard(cluster),
    summary(cluster),
    figures(lastBackupFigure(cluster), schedulesFigure(cluster), slotsFigure(cluster)),
    loadCard(cluster, h('a', { href: link('resources') }, 'Over time')),
    historySection('charts', cluster.nodes.filter(isMember), params, (data) => CHARTS.map((chart) => h(Chart, { ...chart, data }))),
    card({ name: 'nodes', title: 'Nodes' }, nodeTable(cluster)),
  ]);
}

function summary({ nodes, ranges }) {
  const members = nodes.filter(isMember);
  const down = members.filter(({ state }) => state === 'unreachable').length;
  const total = (field) => sum(members.map((node) => node[field]));
  return figures(
    {
      label: 'Nodes up', value: `${members.length - down} of ${members.length}`,
      detail: down ? `${count(down)} unreachable` : 'all answer', tone: down && 'critical',
    },
    { label: 'Ranges', value: count(ranges.total), ...rangeTrouble(ranges) },
    {
      label: 'Statements per second', value: rate(total('statements_per_second')),
      detail: plural(total('connections'), 'connection'),
    },
    { label: 'Data', value: bytes(ranges.bytes), detail: 'before replication' });
}

function rangeTrouble({ unavailable, under_replicated: underReplicated }) {
  if (unavailable) return { detail: `${count(unavailable)} unavailable`, tone: 'critical' };
  if (underReplicated) return { detail: `${count(underReplicated)} under-replicated`, tone: 'warning' };
  return { detail: 'all available' };
}

function nodeTable({ nodes, problems, time }) {
  const diskTone = ({ id }) => problems.find(({ kind, node }) => kind === 'disk' && node === id)?.severity;
  return table({
    rows: nodes,
    rowKey: (node) => node.id,
    columns: [
      { title: 'Node', value: (node) => node.id, cell: (node) => twoLines(h('strong', `Node ${node.id}`), node.sql_address) },
      { title: 'State', value: (node) => node.state, cell: (node) => nodeBadge(node.state) },
      ...(nodes.some(({ region, zone }) => region || zone) ? [LOCALITY] : []),
      { title: 'Uptime, version', value: (node) => node.started, cell: (node) => twoLines(since(node.started, time), node.version) },
      { title: 'Replicas', value: (node) => node.replicas, format: count },
      { title: 'Leases', value: (node) => node.leases, format: count },
      { title: 'Connections', value: (node) => node.connections, format: count },
      { title: 'Statements/s', value: (node) => node.statements_per_second, format: rate },
      { title: 'Disk', value: diskUsed, cell: (node) => usage(diskUsed(node), `${bytes(node.disk_free_bytes)} free${node.encrypted ? ', encrypted' : ''}`, diskTone(node)) },
      { title: 'Heap', value: heapUsed, cell: (node) => usage(heapUsed(node), `of ${bytes(node.heap_max_bytes)}`) },
    ],
  });
}

function diskUsed(node) {
  return node.disk_total_bytes ? 1 - node.disk_free_bytes / node.disk_total_bytes : null;
}

function heapUsed(node) {
  return node.heap_max_bytes ? node.heap_used_bytes / node.heap_max_bytes : null;
}

function usage(fraction, detail, tone) {
  return fraction == null ? null : twoLines(meter(fraction, percent(100 * fraction), tone), detail);
}
