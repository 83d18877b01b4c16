// Figures as people read them. What the node does not know is a dash, never zero.

export const UNKNOWN = '–';

const known = (format) => (value) => (value == null ? UNKNOWN : format(value));
const whole = new Intl.NumberFormat('en-US', { maximumFractionDigits: 0 });
const short = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 3 });
const brief = new Intl.NumberFormat('en-US', { notation: 'compact', maximumSignificantDigits: 3 });
const tenths = new Intl.NumberFormat('en-US', { maximumFractionDigits: 1 });

export const count = known((value) => whole.format(value));
export const compact = known((value) => brief.format(value));
export const rate = known((value) => (value >= 100 ? whole : tenths).format(value));
export const percent = known((value) => `${(value >= 10 ? whole : tenths).format(value)}%`);

export const bytes = known((value) => {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let unit = 0;
  for (; value >= 1000 && unit < units.length - 1; unit++) value /= 1024;
  return `${short.format(value)} ${units[unit]}`;
});

export const duration = known((ms) => {
  if (ms <= 0) return '0 ms';
  if (ms < 1) return `${whole.format(ms * 1000)} µs`;
  if (ms < 1000) return `${short.format(ms)} ms`;
  if (ms < 60_000) return `${short.format(ms / 1000)} s`;
  const seconds = Math.floor(ms / 1000);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (minutes < 60) return `${minutes} min ${seconds % 60} s`;
  return hours < 24 ? `${hours} h ${minutes % 60} min` : `${Math.floor(hours / 24)} d ${hours % 24} h`;
});

/** From `start` to `now`, both by the cluster's clocks: the browser's may differ. */
export const since = (start, now) => duration(start == null ? null : now - start);

export function ago(time, now) {
  const seconds = Math.floor((now - time) / 1000);
  if (seconds < 60) return seconds < 1 ? '< 1 s ago' : `${seconds} s ago`;
  return seconds < 3600 ? `${Math.floor(seconds / 60)} min ago` : `${since(time, now)} ago`;
}

export const clock = known((time) => new Date(time).toLocaleTimeString('en-GB'));

export const dateAndClock = known((time) =>
  `${new Date(time).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' })}, ${clock(time)}`);

export const plural = (number, noun) => `${count(number)} ${noun}${number === 1 ? '' : 's'}`;

/** With a capital, unless it begins with a name such as pg_locks. */
export const sentence = (text) => text.replace(/^[a-z](?=[a-z]*( |$))/, (first) => first.toUpperCase());

/** The sum of what is known; null if nothing is. */
export function sum(values) {
  const numbers = values.filter((value) => value != null);
  return numbers.length ? numbers.reduce((a, b) => a + b) : null;
}
