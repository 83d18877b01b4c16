// Dialogs, and what came of an action.
import { sentence } from '../format.js';
import { h, render } from '../view.js';

const TOAST_MS = 6000;

export function toast(text) {
  const line = document.getElementById('toasts').appendChild(document.createElement('p'));
  line.textContent = sentence(text);
  setTimeout(() => line.remove(), TOAST_MS);
}

/** Resolves to whether the user chose `action`. */
export async function confirmed(title, content, action) {
  const buttons = [h('button', { value: 'no' }, 'Leave it'), h('button.danger', { value: 'yes' }, action)];
  return (await modal(title, content, buttons, '')) === 'yes';
}

export function inform(title, content) {
  modal(title, h('div.long', { tabIndex: 0 }, content), h('button', 'Close'), 'broad');
}

/** Resolves to the value of the button that closed it. */
function modal(title, content, buttons, look) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  dialog.className = look;
  dialog.setAttribute('aria-label', title);
  render(
    h('form', { method: 'dialog' },
      h('h2', title),
      content,
      h('div.tools', buttons)),
    dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.addEventListener('close', () => {
      render(null, dialog);
      dialog.remove();
      resolve(dialog.returnValue);
    });
  });
}
