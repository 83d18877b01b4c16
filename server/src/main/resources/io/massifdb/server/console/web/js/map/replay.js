// The map with its slider and its events, at the time and with the range that the user chose.
import { withQuery } from '../api.js';
import { dateAndClock, plural } from '../format.js';
import { badge, card } from '../parts/blocks.js';
import { poll } from '../parts/poll.js';
import { loaded } from '../parts/states.js';
import { Component, h } from '../view.js';
import { eventList } from './events.js';
import { rangeDetails } from './range-details.js';
import { rangeMap } from './range-map.js';
import { Timeline } from './timeline.js';

/** Properties: `find`, `filter` and `tools` of the map; `beside(ranges, select)` draws what stands next to the events. */
export class Replay extends Component {
  state = { at: null, selected: null };

  seek = (at) => this.setState({ at });
  select = (selected) => this.setState({ selected });
  showEvent = ({ time, range }) => this.setState({ at: time, selected: range });

  render({ beside, find }, { at }) {
    return poll('events', 2000, (history) => poll(withQuery('ranges', { at, find }), at == null ? 1000 : 10_000, (answer) =>
      loaded(answer, (map) => [
        this.mapCard(map, history.data),
        h('div.halves',
          beside(map.ranges, this.select),
          card({ name: 'events', title: 'Events', hint: 'Choose one to see the map at that moment' },
            loaded(history, ({ events }) => eventList(events, at, this.showEvent)))),
      ])));
  }

  mapCard(map, history) {
    const { at, selected } = this.state;
    const { filter, tools } = this.props;
    return card(
      {
        name: 'map',
        title: 'Range map',
        hint: `${plural(map.ranges.length, 'range')} in the order of their keys`,
        tools: [at != null && badge(`As of ${dateAndClock(map.time)}`, 'info'), tools],
      },
      rangeMap(map, { filter, selected, onSelect: this.select }),
      history?.oldest != null && h(Timeline, { history, at, onSeek: this.seek }),
      rangeDetails(map.ranges, selected));
  }
}
