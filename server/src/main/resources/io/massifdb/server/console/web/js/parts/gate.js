import { h } from '../view.js';

/** A lone card, for what comes before the pages: the login, or a node that is not ready. */
export function gate(title, content) {
  return h('main.gate',
    h('div.brand', h('img', { src: '/console/icon.svg', alt: '' }), 'MassifDB'),
    h('div.card', h('h1', title), content));
}
