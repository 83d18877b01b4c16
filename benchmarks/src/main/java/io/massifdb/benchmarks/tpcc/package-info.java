/// TPC-C, revision 5.11, over JDBC: `./massif workload tpcc`. Numbers of clauses are those of the
/// specification. Results are not audited and cannot be compared with published ones.
@NullMarked
package io.massifdb.benchmarks.tpcc;

import org.jspecify.annotations.NullMarked;
