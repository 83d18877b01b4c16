/** Runs plans in the session's transaction: for the client, and for the server's own statements. */
@NullMarked
package io.massifdb.sqlengine.execution;

import org.jspecify.annotations.NullMarked;
