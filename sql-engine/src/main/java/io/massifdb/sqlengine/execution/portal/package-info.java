/// Portals and cursors, and the encoding of their rows for the client.
@NullMarked
package io.massifdb.sqlengine.execution.portal;

import org.jspecify.annotations.NullMarked;
