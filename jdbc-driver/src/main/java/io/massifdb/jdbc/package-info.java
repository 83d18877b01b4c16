/// The JDBC driver of MassifDB: PgJDBC speaks the protocol, this package chooses the host and
/// survives the death of one.
///
/// Read [io.massifdb.jdbc.MassifConnection] first: it says when a connection moves to another host
/// in silence and when it must not. [io.massifdb.jdbc.MassifDriver] is the entry for `jdbc:massif:`
/// URLs, [io.massifdb.jdbc.MassifDataSource] the one for pools,
/// [io.massifdb.jdbc.TransactionRunner] runs a transaction again when the server asks for it.
///
/// [io.massifdb.jdbc.internal.topology.Topology] holds what was discovered of a cluster and decides
/// where connections go; [io.massifdb.jdbc.Replay] repeats a transaction that lost its node.
///
/// The `Forwarding...` classes hold the calls of java.sql that only hand on. The build generates
/// them with `src/build/GenerateForwarders.java`, and their subclasses hold what is ours. The
/// driver needs PgJDBC and Java 17, nothing else.
@NullMarked
package io.massifdb.jdbc;

import org.jspecify.annotations.NullMarked;
