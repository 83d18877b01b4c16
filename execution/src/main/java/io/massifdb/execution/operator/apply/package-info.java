/// Correlated sub-queries that run for each outer row. A group of rows is tried first to learn what
/// they read, so that the reads reach the ranges together.
@NullMarked
package io.massifdb.execution.operator.apply;

import org.jspecify.annotations.NullMarked;
