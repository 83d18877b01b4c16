/**
 * Figures to be set beside those of another server. {@code ./massif workload measure} runs loads
 * against one URL. {@code ./massif workload compare} runs them on MassifDB and PostgreSQL in
 * alternating windows and makes a table; {@code benchmarks/src/main/sh/compare.sh} starts the
 * servers for it.
 */
@NullMarked
package io.massifdb.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
