// The node's JSON routes.

const TIMEOUT_MS = 10_000;

/** Fires `logged-out` when a route wants a login, and `changed` after a POST. */
export const apiEvents = new EventTarget();

export function get(path) {
  return call(path, {});
}

export async function post(path, fields = {}) {
  const answer = await call(path, {
    method: 'POST',
    headers: { 'X-Massif-Console': '1' },
    body: new URLSearchParams(fields),
  });
  apiEvents.dispatchEvent(new Event('changed'));
  return answer;
}

/** A path with those parameters that have a value. */
export function withQuery(path, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value != null && value !== '');
  return given.length ? `${path}?${new URLSearchParams(given)}` : path;
}

async function call(path, options) {
  let response;
  try {
    response = await fetch(`/api/${path}`, { ...options, cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) });
  } catch {
    throw new Error('This node does not answer');
  }
  const body = await response.json().catch(() => null);
  if (response.ok && body) return body;
  if (response.status === 401 && path !== 'login') apiEvents.dispatchEvent(new Event('logged-out'));
  throw new Error(body?.error ?? `The node's answer cannot be read (status ${response.status})`);
}
