/// `massif simulate scaling`: the TPC-C of the benchmarks runs through PgJDBC on simulated clusters
/// of several sizes. The work of the busiest node for each transaction shows how far throughput
/// could grow with the nodes.
@NullMarked
package io.massifdb.distribution.scaling;

import org.jspecify.annotations.NullMarked;
