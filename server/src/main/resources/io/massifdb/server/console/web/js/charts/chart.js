// A chart over time, drawn by uPlot. Its legend gives the values under the pointer, or the latest.
import uPlot from '/console/vendor/uplot.js';
import { clock } from '../format.js';
import { colour } from '../theme.js';
import { Component, createRef, h } from '../view.js';

const SPAN_MIN_MS = 30_000;
const SECONDS_SHOWN_BELOW_MS = 60_000;

/** Its properties are an entry of catalog.js, and `data`, an answer of /api/charts. */
export class Chart extends Component {
  host = createRef();

  componentDidMount() {
    this.build();
    this.resizes = new ResizeObserver(() => this.plot.setSize(this.size()));
    this.resizes.observe(this.host.current);
    addEventListener('themechange', this.build);
  }

  componentDidUpdate(before) {
    if (before.data !== this.props.data) this.plot.setData(this.columns());
  }

  componentWillUnmount() {
    removeEventListener('themechange', this.build);
    this.resizes.disconnect();
    this.plot.destroy();
  }

  size() {
    return { width: this.host.current.clientWidth, height: this.host.current.clientHeight };
  }

  columns() {
    return [this.props.data.time, ...this.props.lines.map(({ field }) => this.props.data[field])];
  }

  build = () => {
    const { lines, format, axis = format, max, whole, steps } = this.props;
    const look = { stroke: colour('muted'), font: `11px ${getComputedStyle(document.body).fontFamily}`, ticks: { show: false } };
    this.plot?.destroy();
    this.plot = new uPlot({
      ...this.size(),
      ms: 1,
      padding: [8, 18, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false }, sync: { key: 'time' } },
      scales: {
        x: { range: (_, first, last) => (last == null ? [null, null] : timeRange(first, this.props.data.time.at(-1))) },
        y: { range: (_, _low, high) => [0, max ?? Math.max(whole || steps ? 2 : 0, (high || 1) * 1.15)] },
      },
      axes: [
        { ...look, grid: { show: false }, size: 26, space: 80, values: timeLabels },
        {
          ...look, grid: { stroke: colour('line'), width: 1 }, size: 58, space: 28, ...(steps && { incrs: steps }),
          values: (_, ticks) => ticks.map((tick) => (whole && !Number.isInteger(tick) ? '' : axis(tick))),
        },
      ],
      series: [{}, ...lines.map((line) => series(colour(line.colour), lines.length === 1))],
      hooks: { setCursor: [({ cursor }) => cursor.idx !== this.state.pointed && this.setState({ pointed: cursor.idx })] },
    }, this.columns(), this.host.current);
  };

  render({ title, unit, lines, format, data }, { pointed }) {
    const at = pointed ?? data.time.length - 1;
    const isEmpty = lines.every(({ field }) => data[field].every((value) => value == null));
    return h('figure.card.chart',
      h('figcaption', h('h3', title), h('span.muted', pointed == null ? unit : clock(data.time[at]))),
      h('ul.legend', lines.map(({ field, label, colour }) =>
        h('li', h('i', { style: { background: `var(--${colour})` } }), label, h('b', format(data[field][at]))))),
      h('div.plot', { ref: this.host, 'aria-hidden': 'true', class: isEmpty && 'blank' }),
      isEmpty && h('p.no-data', 'Nothing measured in this time'));
  }
}

function series(stroke, filled) {
  return {
    stroke,
    width: 1.75,
    fill: filled ? stroke.replace('rgb(', 'rgba(').replace(')', ', 0.12)') : undefined,
    points: { show: false, size: 4, fill: stroke, filter: loneValues },
  };
}

/** A value between two gaps makes no line, so it gets a dot. */
function loneValues(plot, line) {
  const values = plot.data[line];
  return [...values.keys()].filter((i) => values[i] != null && values[i - 1] == null && values[i + 1] == null);
}

/** A short history ends at the right edge, like a long one. */
function timeRange(first, last) {
  return [Math.min(first, last - SPAN_MIN_MS), last];
}

function timeLabels(_plot, ticks, _axis, _space, step) {
  return ticks.map((tick) => (step < SECONDS_SHOWN_BELOW_MS ? clock(tick) : clock(tick).slice(0, 5)));
}
