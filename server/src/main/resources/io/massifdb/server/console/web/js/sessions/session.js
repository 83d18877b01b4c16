// A session's state, and what can be done about it.
import { post } from '../api.js';
import { sentence } from '../format.js';
import { badge } from '../parts/blocks.js';
import { confirmed, toast } from '../parts/feedback.js';
import { sqlExcerpt } from '../parts/sql.js';
import { h } from '../view.js';

const CANCEL = {
  route: 'sessions/cancel', action: 'Cancel statement',
  question: (pid) => `Cancel the statement of session ${pid}?`,
  effect: 'The statement that it runs at that moment fails. The session stays connected.',
  outcome: (pid) => `Session ${pid} was asked to cancel its statement`,
};

const END = {
  route: 'sessions/terminate', action: 'End session',
  question: (pid) => `End session ${pid}?`,
  effect: 'Its transaction is rolled back, its locks are released, and its connection is closed.',
  outcome: (pid) => `Session ${pid} was asked to end`,
};

export function stateBadge({ state, blocked_by: blockedBy }) {
  if (blockedBy.length) return badge('Blocked', 'critical');
  if (!state) return null;
  if (state === 'active') return badge('Active', 'ok');
  return badge(sentence(state), state.startsWith('idle in') && 'warning');
}

/** Only a running statement can be cancelled: an idle session keeps its locks until it ends. */
export function actions(session) {
  const button = (kind, text) =>
    h('button.small', { 'aria-label': `${kind.action} ${session.pid}`, onClick: () => ask(kind, session) }, text);
  return h('div.tools.actions', session.state === 'active' && button(CANCEL, 'Cancel'), button(END, 'End'));
}

async function ask({ route, action, question, effect, outcome }, { pid, query }) {
  if (!(await confirmed(question(pid), [h('p', effect), sqlExcerpt(query)], action))) return;
  try {
    const { done } = await post(route, { pid });
    toast(done ? outcome(pid) : `Session ${pid} is gone`);
  } catch (error) {
    toast(error.message);
  }
}
