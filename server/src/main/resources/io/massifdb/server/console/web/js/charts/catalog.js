// The charts that the console has, over the columns of /api/charts.
import { bytes, compact, count, duration, percent, rate } from '../format.js';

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

/** Distances between the ticks of an axis that come out as round numbers of KiB, MiB and GiB. */
const BYTE_STEPS = [0, 1, 2, 3].flatMap((unit) => [1, 2, 5, 10, 20, 50, 100, 200, 512].map((step) => step * 1024 ** unit));

const perSecond = (title, measure, ofProcess) => ({ title, unit: 'per second', measure, format: bytes, steps: BYTE_STEPS, ofProcess });

/** Over /api/resources, with a line for each node, or for each process if the chart is `ofProcess`. */
export const RESOURCES = [
  { title: 'Processors busy', unit: 'with any process', measure: 'busy_percent', format: percent, max: 100, ofProcess: true },
  { title: 'Processors used', unit: "by the node's process", measure: 'process_percent', format: percent, max: 100, ofProcess: true },
  { title: 'GC pauses', unit: 'of the time', measure: 'gc_percent', format: percent, ofProcess: true },
  perSecond('Disk reads', 'disk_read_bytes', true),
  perSecond('Disk writes', 'disk_written_bytes'),
  { title: 'Disk syncs', unit: 'mean time', measure: 'sync_ms', format: duration },
  perSecond('Network, received', 'received_bytes'),
  perSecond('Network, sent', 'sent_bytes'),
  { title: 'Ping', unit: 'mean, to the other nodes', measure: 'ping_ms', format: duration },
];
