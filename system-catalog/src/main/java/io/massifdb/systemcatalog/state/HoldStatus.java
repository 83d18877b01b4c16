package io.massifdb.systemcatalog.state;

import io.massifdb.kvapi.KeySpan;
import java.util.List;

/// One row of `massif_internal.massif_history_holds`. Times are milliseconds since 1970.
///
/// @param endMillis when the hold is lost, unless its owner moves it
public record HoldStatus(
    String name, String owner, List<KeySpan> spans, long atMillis, long endMillis, boolean lost) {}
