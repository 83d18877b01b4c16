// A place in the console is `#/page?parameters`, so it can be bookmarked and shared.
import { withQuery } from './api.js';

export function currentRoute() {
  const [, page, query] = location.hash.match(/^#?\/?([^?]*)\??(.*)$/);
  return { page: page || 'overview', params: Object.fromEntries(new URLSearchParams(query)) };
}

export function link(page, params = {}) {
  return withQuery(`#/${page}`, params);
}

/** Changes parameters of this page without an entry in the browser's history. */
export function setParams(changes) {
  const { page, params } = currentRoute();
  location.replace(link(page, { ...params, ...changes }));
}
