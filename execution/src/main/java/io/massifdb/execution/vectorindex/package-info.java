/// The tree of a vector index (ADR 0162): [TreeBuild] makes it from a table, [TreeUpkeep] files the
/// pending entries of writers in it, and [TreeSearch] finds the rows that may be nearest.
@NullMarked
package io.massifdb.execution.vectorindex;

import org.jspecify.annotations.NullMarked;
