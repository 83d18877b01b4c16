// Questions before an action, and what came of it.
import { sentence } from '../format.js';
import { h, render } from '../view.js';

const TOAST_MS = 6000;

export function toast(text) {
  const line = document.getElementById('toasts').appendChild(document.createElement('p'));
  line.textContent = sentence(text);
  setTimeout(() => line.remove(), TOAST_MS);
}

/** Resolves to whether the user chose `action`. */
export function confirmed(title, content, action) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.setAttribute('aria-label', title);
  render(
    h('form', { method: 'dialog' },
      h('h2', title),
      content,
      h('div.tools', h('button', { value: 'no' }, 'Leave it'), h('button.danger', { value: 'yes' }, action))),
    dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(dialog.returnValue === 'yes');
    });
  });
}
