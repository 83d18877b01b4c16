package io.massifdb.kvapi.port;

import io.massifdb.kvapi.KeySpan;
import java.time.Duration;

/// How long superseded versions stay readable, where that differs from table to table.
@FunctionalInterface
public interface Retention {
  /// No table has a retention of its own.
  Retention UNIFORM = (_, clusterTtl) -> clusterTtl;

  /// The longest retention of any table with keys in the span.
  Duration longest(KeySpan span, Duration clusterTtl);
}
