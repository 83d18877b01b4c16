package io.massifdb.txnlayer.copy;

import io.massifdb.kvapi.KeySpan;

/// An index of which any gateway may have a copy.
public record CopiedIndex(long tableId, KeySpan span) {}
