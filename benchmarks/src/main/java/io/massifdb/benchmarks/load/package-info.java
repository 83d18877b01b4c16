/// The loads that are measured beside PostgreSQL: their tables, and what one client repeats.
@NullMarked
package io.massifdb.benchmarks.load;

import org.jspecify.annotations.NullMarked;
