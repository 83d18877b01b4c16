// A table that sorts by any column and shows a long list in portions.
import { count, UNKNOWN } from '../format.js';
import { Component, h } from '../view.js';

const PORTION = 25;
// Numbers within a name count by their value, so orders_2 comes before orders_10.
const NATURAL = new Intl.Collator(undefined, { numeric: true });

/**
 * A column is `{ title, value, cell, format, wide }`. `value(row)` is what it sorts by, and what it shows unless
 * there is a `cell(row)`. A `format` makes it a column of numbers. `sortBy` names the column that comes largest first.
 */
export function table({ columns, rows, rowKey, sortBy, whenEmpty }) {
  return rows.length ? h(Table, { columns, rows, rowKey, sortBy }) : whenEmpty;
}

class Table extends Component {
  state = { sortBy: this.props.sortBy, descending: true, limit: PORTION };

  render({ columns, rows, rowKey }, { sortBy, descending, limit }) {
    const order = columns.find(({ title }) => title === sortBy);
    const shown = (order ? sorted(rows, order.value, descending) : rows).slice(0, limit);
    return h('div',
      h('div.scroll', h('table',
        h('thead', h('tr', columns.map((column) => this.heading(column)))),
        h('tbody', shown.map((row) => h('tr', { key: rowKey?.(row) }, columns.map((column) => cell(column, row))))))),
      rows.length > limit && h('footer',
        h('span.muted', `${count(limit)} of ${count(rows.length)}`),
        h('button', { onClick: () => this.setState({ limit: limit + PORTION }) }, 'Show more')));
  }

  heading({ title, value, format }) {
    const chosen = title === this.state.sortBy;
    const direction = this.state.descending ? 'descending' : 'ascending';
    const sort = () => this.setState({ sortBy: title, descending: chosen ? !this.state.descending : Boolean(format) });
    return h('th', { scope: 'col', class: format && 'number', 'aria-sort': chosen ? direction : null },
      value ? h('button', { onClick: sort }, title) : title);
  }
}

function cell(column, row) {
  const content = column.cell ? column.cell(row) : (column.format ?? ((text) => text))(column.value(row));
  return h('td', { class: [column.format && 'number', column.wide && 'wide'] }, content ?? UNKNOWN);
}

/** Unknown values come last in both directions. */
function sorted(rows, value, descending) {
  return rows.toSorted((left, right) => {
    const [a, b] = [value(left), value(right)];
    if (a == null || b == null) return (a == null) - (b == null);
    return (typeof a === 'number' ? a - b : NATURAL.compare(a, b)) * (descending ? -1 : 1);
  });
}
