/** Portals of the protocol, declared cursors, and their commands. */
@NullMarked
package io.massifdb.sqlengine.cursor;

import org.jspecify.annotations.NullMarked;
