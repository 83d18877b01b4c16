package io.massifdb.rangestore.log;

import java.util.List;

/// Records that become durable together.
///
/// @param urgent write and sync at once, because a caller waits; otherwise the records wait for the
///   next urgent write
record LogWrite(List<LogRecord> records, boolean urgent, Runnable onDurable) {}
