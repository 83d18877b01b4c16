// A statement's text with its keywords and constants marked.
import { h } from '../view.js';

const KEYWORDS = `
  all alter analyze and as asc begin between by case check commit conflict copy create cross default delete desc
  distinct do drop else end except exists explain for from full group having if in index inner insert intersect
  into is join key left like limit lock not nothing null offset on or order outer primary references returning
  right rollback select set share show table then truncate union unique update using values when where with`.trim().split(/\s+/);
const TOKEN = new RegExp(`('[^']*'|"[^"]*"|\\$\\d+|\\b(?:${KEYWORDS.join('|')})\\b)`, 'i');
const EXCERPT_CHARACTERS = 400;

/** The beginning of a statement, in two lines at most. */
export function sqlExcerpt(text) {
  if (!text) return null;
  const excerpt = text.length > EXCERPT_CHARACTERS ? `${text.slice(0, EXCERPT_CHARACTERS)}…` : text;
  return h('code.sql.excerpt', { title: excerpt }, marked(excerpt));
}

export function sqlBlock(text) {
  return text ? h('pre.sql', marked(text)) : null;
}

function marked(text) {
  // Splitting by a group puts the matches at the odd places.
  return text.split(TOKEN).map((part, place) => {
    if (place % 2 === 0 || part.startsWith('"')) return part;
    return h(/^['$]/.test(part) ? 'span.constant' : 'span.keyword', part);
  });
}
