// The charts that the console has, over the columns of /api/charts.
import { compact, count, duration, percent, rate } from '../format.js';

const line = (field, label, colour) => ({ field, label, colour });

export const THROUGHPUT = {
  title: 'Throughput', unit: 'per second', format: rate, axis: compact,
  lines: [line('statements', 'Statements', 'accent')],
};

export const LATENCY = {
  title: 'Latency', unit: 'of statements', format: duration,
  lines: [line('p50_ms', 'p50', 'accent'), line('p95_ms', 'p95', 'blue'), line('p99_ms', 'p99', 'violet')],
};

export const ERRORS = {
  title: 'Errors and retries', unit: 'per second', format: rate, axis: compact,
  lines: [line('errors', 'Errors', 'red'), line('retries', 'Retries', 'amber')],
};

export const CONNECTIONS = {
  title: 'Connections', unit: 'open', format: count, whole: true,
  lines: [line('connections', 'SQL', 'blue')],
};

export const RANGES_AT_RISK = {
  title: 'Ranges at risk', unit: 'ranges', format: count, whole: true,
  lines: [line('unavailable_ranges', 'Unavailable', 'red'), line('under_replicated_ranges', 'Under-replicated', 'amber')],
};

export const DISK = {
  title: 'Disk', unit: 'used', format: percent, max: 100,
  lines: [line('disk_used_percent', 'Fullest node', 'violet')],
};
