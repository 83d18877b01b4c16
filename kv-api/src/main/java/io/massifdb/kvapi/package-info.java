/// The contract between SQL and storage. Both sides depend on this module and not on each other.
///
/// A gateway sends a [BatchRequest], the [Request]s of one transaction for one range, and gets a
/// [BatchResult]. A [RangeDescriptor] says which keys a range holds and where its replicas are. A
/// [Timestamp] comes from the cluster's oracle and never from a clock.
///
/// | package | holds |
/// |---|---|
/// | `seam` | the only ways to touch the world: clock, randomness, threads, network, disk, engine |
/// | `port` | what one module needs of another that it may not import; `server` wires them |
/// | `task` | periodic tasks, retry policies and deadlines |
/// | `codec` | the bytes of requests and answers between nodes |
/// | `encryption` | the keys and the file format of encryption at rest |
/// | `admission` | priorities and cancellation; a long loop calls `Work.checkpoint` |
///
/// Each seam has a production twin and a simulated one in `testkit`. Code that goes around a seam
/// cannot be replayed from a seed, so a test forbids it.
///
/// A new request needs its codec and its evaluation in `range-store`. Nodes of the previous release
/// do not understand it, so it may be sent only when its format version is active
/// (docs/internals/formats).
@NullMarked
package io.massifdb.kvapi;

import org.jspecify.annotations.NullMarked;
