/// The kinds of faults, and the plan of them that a seed draws.
@NullMarked
package io.massifdb.simulation.fault;

import org.jspecify.annotations.NullMarked;
