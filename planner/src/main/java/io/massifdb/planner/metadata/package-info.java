/// Keys and estimates of logical nodes, behind Calcite's `RelMetadataQuery`.
@NullMarked
package io.massifdb.planner.metadata;

import org.jspecify.annotations.NullMarked;
