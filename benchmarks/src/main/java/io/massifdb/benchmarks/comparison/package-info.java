/// Figures to be set beside those of another server. `./massif workload measure` runs loads against
/// one URL. `./massif workload compare` runs them on MassifDB and PostgreSQL in alternating windows
/// and makes a table; `benchmarks/src/main/sh/compare.sh` starts the servers for it.
@NullMarked
package io.massifdb.benchmarks.comparison;

import org.jspecify.annotations.NullMarked;
