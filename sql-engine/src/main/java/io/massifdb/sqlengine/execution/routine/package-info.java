/// Calls the routines of users. [SessionRoutines] is the entry, and a [Language] compiles their
/// bodies.
@NullMarked
package io.massifdb.sqlengine.execution.routine;

import org.jspecify.annotations.NullMarked;
