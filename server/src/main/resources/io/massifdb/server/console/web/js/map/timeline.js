// The slider under the map, with a mark for each event and a replay that steps from one to the next.
import { clock, dateAndClock } from '../format.js';
import { icon } from '../parts/icons.js';
import { Component, h } from '../view.js';
import { KINDS } from './events.js';

const STEP_MS = 1200;
const POSITIONS = 200;

/** Properties: `history`, an answer of /api/events; `at`, null for now; `onSeek(at)`. */
export class Timeline extends Component {
  componentWillUnmount() {
    clearInterval(this.state.replay);
  }

  /** The time of the next event; null after the last. */
  next() {
    const { history, at } = this.props;
    return at == null ? null : history.events.find(({ time }) => time > at)?.time ?? null;
  }

  previous() {
    const { history, at } = this.props;
    return history.events.findLast(({ time }) => at == null || time < at)?.time ?? history.oldest;
  }

  seek(at) {
    clearInterval(this.state.replay);
    this.setState({ replay: null });
    this.props.onSeek(at);
  }

  play() {
    const step = () => (this.next() == null ? this.seek(null) : this.props.onSeek(this.next()));
    this.props.onSeek(this.props.at ?? this.props.history.oldest);
    this.setState({ replay: setInterval(step, STEP_MS) });
  }

  render({ history: { oldest, newest, events }, at }, { replay }) {
    const span = Math.max(1, newest - oldest);
    const position = (time) => Math.max(0, Math.round(POSITIONS * (time - oldest) / span));
    const timeAt = (chosen) => (chosen >= POSITIONS ? null : Math.round(oldest + span * chosen / POSITIONS));
    const marks = new Map(events.map((event) => [`${position(event.time)} ${event.kind}`, event]));
    const tool = (name, label, disabled, onClick) => h('button', { title: label, 'aria-label': label, disabled, onClick }, icon(name));
    return h('div.timeline',
      h('div.tools',
        tool('previous', 'Previous event', false, () => this.seek(this.previous())),
        replay ? tool('pause', 'Pause', false, () => this.seek(at)) : tool('play', 'Replay', events.length === 0, () => this.play()),
        tool('next', 'Next event', at == null, () => this.seek(this.next()))),
      h('div.slider',
        h('div.marks', [...marks.values()].map(({ time, kind }) => h('i', {
          class: kind,
          style: { left: `${100 * position(time) / POSITIONS}%`, background: `var(--${KINDS[kind].colour})` },
        }))),
        h('input', {
          type: 'range', min: 0, max: POSITIONS, value: at == null ? POSITIONS : position(at),
          'aria-label': 'Time shown', 'aria-valuetext': at == null ? 'now' : dateAndClock(at),
          onInput: (event) => this.seek(timeAt(event.target.valueAsNumber)),
        }),
        h('div.ends', h('span', clock(oldest)), h('span', clock(newest)))),
      h('button.live', { 'aria-pressed': at == null, onClick: () => this.seek(null) }, 'Live'));
  }
}
