/// The harness for tests of real processes. Read [io.massifdb.distribution.harness.Cluster] first.
///
/// | job | classes |
/// |---|---|
/// | processes | `Program`, `Client`, `Pgbench` |
/// | nodes and their options | `Cluster`, `Node` |
/// | where nodes listen | `Loopback`, or a `VirtualNetwork` whose links can fail |
/// | HAProxy in front of them | `LoadBalancer` |
/// | faults | `Fault`, `Faults`, `SmallDisk` |
/// | work beside the faults | `Loads` |
/// | results | `Report` |
/// | nodes for the benchmarks' scripts | `HeldClusters` |
///
/// A missing program or right skips the test through a JUnit assumption. Closing an object ends its
/// processes, and the end of the JVM ends them all. Networks and mounts lie in namespaces that end
/// with their processes, so the machine's own network and mounts never change.
@NullMarked
package io.massifdb.distribution.harness;

import org.jspecify.annotations.NullMarked;
