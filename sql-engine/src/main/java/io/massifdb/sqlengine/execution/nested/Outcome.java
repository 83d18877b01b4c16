package io.massifdb.sqlengine.execution.nested;

import io.massifdb.pgwire.ResultSink.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a nested statement did.
 *
 * @param rows written, or else read
 * @param columns null for a statement that gives no rows
 */
public record Outcome(long rows, String tag, @Nullable List<Column> columns) {}
