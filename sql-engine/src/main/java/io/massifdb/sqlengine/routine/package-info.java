/// Runs the routines of users. `SessionRoutines` is the way into each; a [Language] compiles them.
@NullMarked
package io.massifdb.sqlengine.routine;

import org.jspecify.annotations.NullMarked;
