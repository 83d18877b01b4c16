/// The replicated log alone, beside etcd: three processes with the production Raft loop, log and
/// transport and a state machine that stores what it is given; clients in a process of their own.
/// `massif workload log-node` is a member, and `massif workload log-load` measures its leader.
@NullMarked
package io.massifdb.benchmarks.replication;

import org.jspecify.annotations.NullMarked;
