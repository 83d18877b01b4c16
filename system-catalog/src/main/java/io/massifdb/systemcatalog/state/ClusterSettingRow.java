package io.massifdb.systemcatalog.state;

import org.jspecify.annotations.Nullable;

/// One row of `massif_internal.massif_cluster_settings`. Values are the texts that SET takes.
///
/// @param source `cluster`, `flag` or `default`
public record ClusterSettingRow(
    String name,
    String value,
    String type,
    String source,
    String defaultValue,
    @Nullable String min,
    @Nullable String max,
    String description) {}
