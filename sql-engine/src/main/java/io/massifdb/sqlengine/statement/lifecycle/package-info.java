/// Surrounds every statement with its timeout, retries, statistics and metrics.
@NullMarked
package io.massifdb.sqlengine.statement.lifecycle;

import org.jspecify.annotations.NullMarked;
