package io.massifdb.txnlayer.mirror;

import io.massifdb.kvapi.KeySpan;

/// An index of which any gateway may have a mirror.
public record MirroredIndex(long tableId, KeySpan span) {}
