/// Collects the metrics of a node, and writes them in Prometheus's text format.
@NullMarked
package io.massifdb.cluster.metrics;

import org.jspecify.annotations.NullMarked;
