// The frame around every page: navigation, the cluster's state, the user.
import { post } from './api.js';
import { Backups } from './pages/backups.js';
import { Databases } from './pages/databases.js';
import { Demo } from './pages/demo.js';
import { Jobs } from './pages/jobs.js';
import { Overview } from './pages/overview.js';
import { Ranges } from './pages/ranges.js';
import { Resources } from './pages/resources.js';
import { Sessions } from './pages/sessions.js';
import { Slots } from './pages/slots.js';
import { Statements } from './pages/statements.js';
import { toast } from './parts/feedback.js';
import { healthBadge } from './parts/health.js';
import { icon } from './parts/icons.js';
import { poll } from './parts/poll.js';
import { empty } from './parts/states.js';
import { currentRoute, link } from './router.js';
import { isDark, toggleTheme } from './theme.js';
import { Component, createRef, h } from './view.js';

const PAGES = [
  { id: 'overview', title: 'Overview', view: Overview, about: 'Health and load of the cluster' },
  { id: 'resources', title: 'Resources', view: Resources, about: 'Processors, memory, disks and network of each node' },
  { id: 'ranges', title: 'Ranges', view: Ranges, about: 'Where the data lives, now and earlier' },
  { id: 'statements', title: 'Statements', view: Statements, about: 'What costs time, over all nodes' },
  { id: 'sessions', title: 'Sessions', view: Sessions, about: 'Who is connected, and who waits for whom' },
  { id: 'jobs', title: 'Jobs', view: Jobs, about: 'Long work and its progress' },
  { id: 'backups', title: 'Backups', view: Backups, about: 'The last backup, and the schedules that make the next' },
  { id: 'slots', title: 'Slots', view: Slots, about: 'How far the consumers of change streams are behind' },
  { id: 'databases', title: 'Databases', view: Databases, about: 'Tables, their sizes and their use' },
  { id: 'demo', title: 'Demo', view: Demo, about: 'Move money, break a node, and watch the total', demoOnly: true },
];

export class Shell extends Component {
  state = { route: currentRoute() };
  main = createRef();

  navigated = () => {
    const [before, route] = [this.state.route, currentRoute()];
    this.setState({ route }, () => {
      if (route.page === before.page && route.params.id === before.params.id) return;
      this.main.current.focus();
      scrollTo(0, 0);
    });
  };

  repaint = () => this.forceUpdate();

  componentDidMount() {
    addEventListener('hashchange', this.navigated);
    addEventListener('themechange', this.repaint);
  }

  componentWillUnmount() {
    removeEventListener('hashchange', this.navigated);
    removeEventListener('themechange', this.repaint);
  }

  render({ session, onLogout }, { route }) {
    const pages = PAGES.filter((page) => session.demo || !page.demoOnly);
    const page = pages.find(({ id }) => id === route.page);
    document.title = `${page?.title ?? 'Not found'} · MassifDB`;
    return poll('overview', 2000, (overview) =>
      h('div.shell',
        h('button.skip', { onClick: () => this.main.current.focus() }, 'Skip to the content'),
        sidebar(pages, page, session, overview.data, onLogout),
        h('main', { ref: this.main, tabIndex: -1 },
          h('header.page-head',
            h('div', h('h1', page?.title ?? 'Not found'), h('p.muted', page?.about)),
            h('a', { href: link('overview') }, healthBadge(overview))),
          page
            ? h(page.view, { params: route.params, overview })
            : empty('The console has no such page', h('a', { href: link('overview') }, 'Go to the overview')))));
  }
}

function sidebar(pages, current, session, overview, onLogout) {
  const logOut = () => post('logout').then(onLogout, (error) => toast(error.message));
  return h('aside.sidebar',
    h('a.brand', { href: link('overview') }, h('img', { src: '/console/icon.svg', alt: '' }), 'MassifDB'),
    h('nav', { 'aria-label': 'Pages' }, pages.map((page) =>
      h('a', { href: link(page.id), 'aria-current': page === current ? 'page' : null }, icon(page.id), page.title))),
    h('dl.whereabouts',
      overview && h('div', h('dt', 'Cluster'), h('dd', { title: overview.cluster }, overview.cluster.slice(0, 8))),
      h('div', h('dt', 'Seen from'), h('dd', `node ${overview?.node ?? session.node}`)),
      h('div', h('dt', 'Version'), h('dd', session.version)),
      h('div', h('dt', 'User'), h('dd', session.secure ? session.user : 'no login'))),
    h('div.sidebar-tools',
      h('button', { onClick: toggleTheme }, icon(isDark() ? 'sun' : 'moon'), isDark() ? 'Light' : 'Dark'),
      session.secure && h('button', { onClick: logOut }, icon('logout'), 'Log out')));
}
