package io.massifdb.sqlengine.statement.ttl;

import io.massifdb.kvapi.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What one transaction of an [ExpiryScan] has found.
///
/// @param keys the primary keys of the rows that have expired, or whose expression fails
/// @param read the number of index entries that it has looked at
/// @param lastKey where the next page continues; null if this is the last
/// @param lastMicros in an index that is ordered by expiration, the time that the page has reached;
///   else null
/// @param firstUnexpired the entry at which such an index was left, since no expired row follows it
public record ExpiredPage(
    List<Key> keys,
    int read,
    @Nullable Key lastKey,
    @Nullable Long lastMicros,
    @Nullable Key firstUnexpired) {}
