// Shortens a statement as Abridgement.java does: its lists of columns first, and then its middle.

const TOKEN = /'[^']*'|"[^"]*"|\bdistinct from\b|\bwith time\b|\w+|[(),;[\]]/gi;
const CLAUSE = /^(select|values|set|returning|where|having|group|;)$/i;
const KEPT_CLAUSE = /^(from|using|order|with)$/i;
const CUT_MIN = 20;

/** Up to this length a statement is read at a glance. */
const SHORT = 120;

export function abridged(statement, max) {
  const sql = statement.replace(/\s+/g, ' ').trim();
  const text = sql.length > SHORT ? withShortLists(sql) : sql;
  if (text.length <= max) return text;
  const half = Math.floor(max / 2) - 2;
  return `${text.slice(0, half)} … ${text.slice(-half)}`.toWellFormed();
}

function withShortLists(sql) {
  let text = '';
  let copied = 0;
  for (const { start, end } of lists(sql).sort((a, b) => a.start - b.start)) {
    // Otherwise the list lies within one that is already left out.
    if (start >= copied) {
      text += `${sql.slice(copied, start)} …, `;
      // The server may have shortened the same list.
      copied = end + sql.slice(end, end + 5).match(/^( \.{3})? ?/)[0].length;
    }
  }
  return text + sql.slice(copied);
}

/** The inner items of each list, unless it names tables or an order. */
function lists(sql) {
  const found = [];
  const open = [{}];
  const close = () => {
    const list = open.pop();
    if (!list.kept && list.end - list.start >= CUT_MIN) found.push(list);
  };
  for (const { 0: token, index } of sql.matchAll(TOKEN)) {
    const list = open.at(-1);
    if (token === ',') {
      list.start ??= index + 1;
      list.end = index + 1;
    } else if ('(['.includes(token)) {
      open.push({});
    } else if (')]'.includes(token) && open.length > 1) {
      close();
    } else if (CLAUSE.test(token) || KEPT_CLAUSE.test(token)) {
      close();
      open.push({ kept: KEPT_CLAUSE.test(token) });
    }
  }
  close();
  return found;
}
