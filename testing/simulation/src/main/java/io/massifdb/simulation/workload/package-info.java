/// The clients' workloads in a simulation, and their invariants. Everything goes through SQL;
/// nothing here knows whether the database is simulated.
@NullMarked
package io.massifdb.simulation.workload;

import org.jspecify.annotations.NullMarked;
