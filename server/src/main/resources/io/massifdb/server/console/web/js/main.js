// Starts the console: the login if one is needed, then the pages.
import { apiEvents, get } from './api.js';
import { Login } from './pages/login.js';
import { gate } from './parts/gate.js';
import { Shell } from './shell.js';
import { restoreTheme } from './theme.js';
import { h, render } from './view.js';

const RETRY_MS = 2000;

let retry;

async function start() {
  clearTimeout(retry);
  try {
    const session = await get('session');
    if (!session.ready) {
      wait('This node is starting', 'A new cluster waits for ', h('code', 'massif init'), ', a restarted node for a majority. The console opens by itself.');
    } else if (session.user == null) {
      show(h(Login, { onLogin: start }));
    } else {
      show(h(Shell, { session, onLogout: start }));
    }
  } catch (error) {
    wait(error.message, 'The console keeps trying. Every other node serves it too.');
  }
}

function wait(title, ...text) {
  show(gate(title, h('p.muted', { role: 'status' }, ...text)));
  retry = setTimeout(start, RETRY_MS);
}

function show(view) {
  render(view, document.getElementById('app'));
}

restoreTheme();
apiEvents.addEventListener('logged-out', start);
start();
