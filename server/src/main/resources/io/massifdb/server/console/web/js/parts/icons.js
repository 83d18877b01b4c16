// Line icons on a grid of 24.
import { h } from '../view.js';

const CIRCLE = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z';

const PATHS = {
  overview: 'M3 12h4l3-7 4 14 3-7h4',
  resources: 'M6 6h12v12H6zM10 10h4v4h-4zM9 3v3M15 3v3M9 18v3M15 18v3M3 9h3M3 15h3M18 9h3M18 15h3',
  ranges: 'M4 5h6v5H4zM14 5h6v5h-6zM4 14h9v5H4zM17 14h3v5h-3z',
  statements: 'M4 7l5 5-5 5M12 18h8',
  sessions: 'M9 5a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM3 20a6 6 0 0 1 12 0M16 5a3 3 0 0 1 0 6M18 15a6 6 0 0 1 3 5',
  jobs: `${CIRCLE}M12 7v5l3 2`,
  backups: 'M3 5h18v4H3zM5 9v10h14V9M10 13h4',
  slots: 'M4 8h14M15 5l3 3-3 3M4 16h8M9 13l3 3-3 3',
  databases: 'M4 6c0-4 16-4 16 0s-16 4-16 0v12c0 4 16 4 16 0V6M4 12c0 4 16 4 16 0',
  demo: 'M13 3 5 14h6l-1 7 8-11h-6z',
  ok: `${CIRCLE}M8 12.5l3 3 5-6`,
  warning: 'M12 4 2.5 20h19zM12 10v4M12 17v.01',
  critical: `${CIRCLE}M9 9l6 6M15 9l-6 6`,
  sun: 'M12 8a4 4 0 1 0 0 8 4 4 0 0 0 0-8zM12 2v2M12 20v2M2 12h2M20 12h2M5 5l1.5 1.5M19 5l-1.5 1.5M5 19l1.5-1.5M19 19l-1.5-1.5',
  moon: 'M20 14.5A8 8 0 0 1 9.5 4 8 8 0 1 0 20 14.5z',
  logout: 'M10 4H5v16h5M15 8l4 4-4 4M19 12H9',
  play: 'M7 5v14l12-7z',
  pause: 'M8 5v14M16 5v14',
  previous: 'M18 6v12l-9-6zM6 6v12',
  next: 'M6 6v12l9-6zM18 6v12',
  back: 'M14 6l-6 6 6 6',
};

export function icon(name) {
  return h('svg.icon', { viewBox: '0 0 24 24', 'aria-hidden': 'true' }, h('path', { d: PATHS[name] }));
}
