// A section of charts, with the choice of a node and of the time shown.
import { withQuery } from '../api.js';
import { choice } from '../parts/blocks.js';
import { poll } from '../parts/poll.js';
import { loaded } from '../parts/states.js';
import { setParams } from '../router.js';
import { h } from '../view.js';

const WINDOWS = [['10', '10 min'], ['60', '1 h'], ['180', '3 h'], ['360', '6 h']];

/** `draw` makes the charts of an answer of `route`. */
export function historySection(route, nodes, { minutes = '10', node = '' }, draw) {
  return h('section.stack', { id: 'charts', 'aria-label': 'History' },
    h('header.section-head',
      h('h2', 'History'),
      h('div.tools',
        h('select', { 'aria-label': 'Node', value: node, onChange: (event) => setParams({ node: event.target.value }) },
          h('option', { value: '' }, 'All nodes'),
          nodes.map(({ id }) => h('option', { value: id }, `Node ${id}`))),
        choice('Time shown', WINDOWS, minutes, (chosen) => setParams({ minutes: chosen })))),
    poll(withQuery(route, { minutes, node }), 2000, (answer) => loaded(answer, (data) => h('div.charts', draw(data)))));
}
