// A statement's text with its keywords and constants marked.
import { abridged } from '../statements/abridge.js';
import { h } from '../view.js';

const KEYWORDS = `
  all alter analyze and as asc begin between by case check commit conflict constraint copy create cross default delete desc
  distinct do drop else end except exists explain for foreign from full group having if in index inner insert intersect
  into is join key left like limit lock not nothing null offset on or order outer partition primary references returning
  right rollback select set share show table then truncate union unique update using values view when where with`.trim().split(/\s+/);
const TOKEN = new RegExp(`('[^']*'|"[^"]*"|\\$\\d+|\\b(?:${KEYWORDS.join('|')})\\b)`, 'i');
const EXCERPT_CHARACTERS = 280;

/** A statement in a few lines, with its tables and conditions rather than its columns. */
export function sqlExcerpt(text) {
  return text ? h('code.sql.excerpt', marked(abridged(text, EXCERPT_CHARACTERS))) : null;
}

export function isExcerptWhole(text) {
  return !abridged(text, EXCERPT_CHARACTERS).includes('…');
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
