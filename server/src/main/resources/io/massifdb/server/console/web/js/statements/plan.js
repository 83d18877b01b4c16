// A plan as a tree: rows flow from the scans at the bottom to the result at the top.
import { plural } from '../format.js';
import { empty } from '../parts/states.js';
import { h } from '../view.js';

const DRAWN_APART = new Set(['Node Type', 'Description', 'Plan Rows', 'Plans',
  'Relation Name', 'Index Name', 'Scan Direction', 'Function Name', 'CTE Name', 'Operation']);

/** `plan` is what EXPLAIN (FORMAT JSON) prints. */
export function planTree(plan) {
  const root = plan?.[0]?.Plan;
  if (!root) return empty('No plan', 'Only queries and changes of rows have one.');
  return h('div.scroll.plan', h('ul', step(root)));
}

function step(node) {
  const rows = node['Plan Rows'];
  const properties = Object.entries(node).filter(([name]) => !DRAWN_APART.has(name));
  return h('li', { style: { '--flow': `${Math.min(7, 1 + Math.floor(Math.log10(Math.max(1, rows ?? 1))))}px` } },
    h('div.step', { class: node['Node Type'].startsWith('Table Scan') && 'whole-table' },
      h('div.step-head', h('strong', node.Description), rows != null && h('span.muted', plural(rows, 'row'))),
      properties.map(([name, value]) => h('p', h('span.muted', name), value !== true && h('code', String(value))))),
    node.Plans && h('ul', node.Plans.map(step)));
}
