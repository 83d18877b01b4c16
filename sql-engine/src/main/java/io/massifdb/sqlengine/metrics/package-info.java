/** The Prometheus metrics of a node. */
@NullMarked
package io.massifdb.sqlengine.metrics;

import org.jspecify.annotations.NullMarked;
