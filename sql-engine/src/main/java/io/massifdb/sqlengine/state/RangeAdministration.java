package io.massifdb.sqlengine.state;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Locality;
import java.util.List;

/// The range operations that SQL statements can request.
public interface RangeAdministration {
  /// Splits the range that holds the key, so that a range starts at the key. Does nothing if one
  /// already does.
  void splitAt(Key key);

  /// Removes the manual split point at the key, so that the two ranges may merge once both are
  /// small.
  void unsplitAt(Key key);

  /// Removes all manual split points in the span.
  void unsplitAll(KeySpan span);

  /// Whether a range starts inside the span, or once did.
  boolean isSplit(KeySpan span);

  /// Asks the members that may receive replicas for their localities.
  List<Locality> localities();
}
