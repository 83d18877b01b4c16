/// The sweep: `./massif workload sweep` times short scripts of every feature on MassifDB and on
/// PostgreSQL, at two sizes, to find what is slow or grows faster than its input.
@NullMarked
package io.massifdb.benchmarks.sweep;

import org.jspecify.annotations.NullMarked;
