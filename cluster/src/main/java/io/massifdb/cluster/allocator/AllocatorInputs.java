package io.massifdb.cluster.allocator;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.placement.SpanPlacements;
import io.massifdb.kvapi.settings.ClusterSettings;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The inputs that the allocator can read without asking other nodes.
///
/// @param placements null until the node has read the catalog
/// @param hosts how many machines the members run on
/// @param processors of this node; the others are taken to have as many
/// @param unitOf the name of the unit that a key belongs to, or null if there is none. A unit is
///   data that is used together and may get a home node, such as a database
public record AllocatorInputs(
    Supplier<@Nullable SpanPlacements> placements,
    ClusterSettings settings,
    IntSupplier hosts,
    int processors,
    Function<Key, @Nullable String> unitOf) {}
