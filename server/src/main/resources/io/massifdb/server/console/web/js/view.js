// Elements are built with Preact, which writes every string as text.
import { h as element } from '/console/vendor/preact.js';

export { Component, Fragment, createRef, render } from '/console/vendor/preact.js';

/** `h('td.number', { title }, child, ...)`: classes follow the tag, and the properties are optional. */
export function h(type, ...rest) {
  const props = rest[0]?.constructor === Object ? { ...rest.shift() } : {};
  if (typeof type !== 'string') return element(type, props, ...rest);
  const [tag, ...classes] = type.split('.');
  props.class = [...classes, props.class].flat().filter(Boolean).join(' ') || undefined;
  return element(tag, props, ...rest);
}
