/// The whole cluster in one thread from a seed.
///
/// [io.massifdb.simulation.Simulation] builds three [io.massifdb.simulation.SimulatedMachine]s that
/// run the production `Node`, SQL included, on the testkit's twins of clock, scheduler, transport,
/// disk and engine; a [io.massifdb.simulation.Nemesis] breaks them, a
/// [io.massifdb.simulation.workload.BankWorkload] uses them through the PostgreSQL protocol, and
/// [io.massifdb.simulation.workload.BankHistory] and [ReplicaComparison] judge. Everything is drawn
/// from one seed, so a failing run is replayed by its number.
@NullMarked
package io.massifdb.simulation;

import org.jspecify.annotations.NullMarked;
