package io.massifdb.sqlengine.execution.nested;

import io.massifdb.pgwire.ResultSink.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The result of a nested statement.
///
/// @param rows the number of rows written, or else read
/// @param columns null for a statement that returns no rows
public record Outcome(long rows, String tag, @Nullable List<Column> columns) {}
