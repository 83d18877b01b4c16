/// The parts of a recovery from a lost majority that need the SQL catalog: the survey of a node,
/// the report of what may be lost, and the counters that must not repeat a value.
@NullMarked
package io.massifdb.server.recovery;

import org.jspecify.annotations.NullMarked;
