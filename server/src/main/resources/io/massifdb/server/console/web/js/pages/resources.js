// What each node uses of its processors, heap, disk and network, now and over time.
import { RESOURCES } from '../charts/catalog.js';
import { Chart } from '../charts/chart.js';
import { historySection } from '../charts/history.js';
import { isMember } from '../parts/health.js';
import { loaded, notice } from '../parts/states.js';
import { detourCard } from '../resources/detours.js';
import { loadCard, nodeNames } from '../resources/load.js';
import { h } from '../view.js';

const COLOURS = ['accent', 'blue', 'violet', 'orange', 'green', 'amber', 'red'];

export function Resources({ params, overview }) {
  return loaded(overview, (cluster) => [
    cluster.problems.filter(({ kind }) => kind.startsWith('overload_')).map(({ text }) => notice(text)),
    detourCard(cluster),
    loadCard(cluster),
    historySection('resources', cluster.nodes.filter(isMember), params, (data) =>
      RESOURCES.map((chart) => resourceChart(chart, data, cluster.nodes))),
  ]);
}

/** A line for each node, or for each process if that is what the chart measures. */
function resourceChart({ measure, ofProcess, ...chart }, { time, nodes }, members) {
  const label = (id) => {
    if (id == null) return 'Highest node';
    const together = ofProcess && members.find((member) => member.id === id)?.resources?.process_nodes;
    return nodeNames(together || [id]);
  };
  const data = { time };
  const lines = [];
  for (const [place, { node, use }] of nodes.entries()) {
    const field = label(node);
    if (!data[field]) lines.push({ field, label: field, colour: COLOURS[place] });
    data[field] = use[measure].map((value, at) => data[field]?.[at] ?? value);
  }
  // A chart keeps the lines that it was built with.
  return h(Chart, { ...chart, key: `${measure} ${lines.map(({ field, colour }) => field + colour)}`, lines, data });
}
