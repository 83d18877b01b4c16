// The whole of a statement that a list or the server has shortened.
import { withQuery } from '../api.js';
import { inform } from '../parts/feedback.js';
import { poll } from '../parts/poll.js';
import { isExcerptWhole, sqlBlock, sqlExcerpt } from '../parts/sql.js';
import { h } from '../view.js';

/** How the server marks what it has left out. */
const GAP = ' ... ';

/** `id` is the statement's id in the statistics, under which the nodes keep a long text. */
export function fullText(text, id) {
  if (!text.includes(GAP) || id == null) return sqlBlock(text);
  return poll(withQuery('statement-text', { id }), 60_000, ({ data, error }) => [
    sqlBlock(data?.query ?? text),
    (error || data?.query === null)
      && h('p.muted.small.caption', error ? `The full text was not loaded: ${error.message}` : 'No node keeps a longer text of this statement.'),
  ]);
}

/** An excerpt, with a button for the whole statement if something is missing. */
export function expandable(text, id) {
  if (!text || (isExcerptWhole(text) && !text.includes(GAP))) return sqlExcerpt(text);
  return h('div', sqlExcerpt(text),
    h('button.link.small', { onClick: () => inform('Statement', withConstants(text, id)) }, 'Full text'));
}

/** The statistics keep more of a statement than its session does, but not its constants. */
function withConstants(text, id) {
  if (!text.includes(GAP) || id == null) return sqlBlock(text);
  return poll(withQuery('statement-text', { id }), 60_000, ({ data }) => [
    data?.query && [h('p.muted.small', 'In full, without its constants'), sqlBlock(data.query), h('p.muted.small', 'As the session shows it')],
    sqlBlock(text),
  ]);
}
