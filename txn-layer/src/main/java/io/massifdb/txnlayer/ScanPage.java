package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeySpans;
import org.jspecify.annotations.Nullable;

/// The first page of a scan's result.
///
/// @param visited how many rows the range visited for it
/// @param rest the spans that remain to be read, or null
public record ScanPage(ScanChunk chunk, long visited, @Nullable KeySpans rest) {}
