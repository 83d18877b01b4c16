/** Portals and declared cursors. */
 * Portals of the protocol and declared cursors, with the rows that they keep.
package io.massifdb.sqlengine.cursor;

import org.jspecify.annotations.NullMarked;
