// Keeps the answer of a route fresh: one request at a time, and none while the tab is hidden.
import { apiEvents, get } from '../api.js';
import { Component, h } from '../view.js';

/** `draw` gets `{ data, error, received }`. After an error, `data` is the last good answer of this path. */
export function poll(path, everyMs, draw) {
  return h(Poll, { key: path.split('?')[0], path, everyMs, draw });
}

class Poll extends Component {
  componentDidMount() {
    this.mounted = true;
    apiEvents.addEventListener('changed', this.load);
    document.addEventListener('visibilitychange', this.load);
    this.load();
  }

  componentDidUpdate(before) {
    if (before.path !== this.props.path) this.load();
  }

  componentWillUnmount() {
    this.mounted = false;
    clearTimeout(this.timer);
    apiEvents.removeEventListener('changed', this.load);
    document.removeEventListener('visibilitychange', this.load);
  }

  load = async () => {
    clearTimeout(this.timer);
    this.outdated = this.loading;
    if (this.loading || (document.hidden && this.state.data)) return;
    this.loading = true;
    const { path } = this.props;
    const next = await get(path).then(
      (data) => ({ path, data, error: null, received: Date.now() }),
      (error) => ({ path, data: path === this.state.path ? this.state.data : null, error }));
    this.loading = false;
    if (!this.mounted) return;
    this.setState(next);
    this.timer = setTimeout(this.load, this.outdated ? 0 : this.props.everyMs);
  };

  render({ draw }, answer) {
    return draw(answer);
  }
}
