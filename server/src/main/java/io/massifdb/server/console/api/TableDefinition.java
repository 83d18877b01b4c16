package io.massifdb.server.console.api;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What the catalog says about a table or a view.
///
/// @param kind `table`, `partitioned table`, `view` or `materialized view`
/// @param sql the statements that create it
/// @param parentId the table of which it is a partition
/// @param partitions each with `table_id`, `name` and `bound`
public record TableDefinition(
    String schema,
    String name,
    String kind,
    String owner,
    String sql,
    @Nullable Long parentId,
    List<Map<String, @Nullable Object>> partitions) {}
