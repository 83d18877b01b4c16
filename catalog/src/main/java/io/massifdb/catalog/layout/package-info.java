/// Where the columns of a table stand in its keys and values; docs/internals/formats/rows.md is the
/// specification. Planner, executor and backfill share it, so that there is one place that knows.
@NullMarked
package io.massifdb.catalog.layout;

import org.jspecify.annotations.NullMarked;
