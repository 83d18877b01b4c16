/** Portals and declared cursors. */
@NullMarked
package io.massifdb.sqlengine.cursor;

import org.jspecify.annotations.NullMarked;
