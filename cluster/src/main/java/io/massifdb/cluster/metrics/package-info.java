/// The Prometheus metrics of a node.
@NullMarked
package io.massifdb.cluster.metrics;

import org.jspecify.annotations.NullMarked;
