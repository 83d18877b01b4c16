package io.massifdb.txnlayer;

import io.massifdb.kvapi.KeySpans;
import org.jspecify.annotations.Nullable;

/**
 * The first piece of a scan's result.
 *
 * @param visited rows that the range looked at for it
 * @param rest what the scan has still to read; null when nothing
 */
public record ScanPage(ScanChunk chunk, long visited, @Nullable KeySpans rest) {}
