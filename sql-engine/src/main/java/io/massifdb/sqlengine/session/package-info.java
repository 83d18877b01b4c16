/**
 * One client's conversation: {@link io.massifdb.sqlengine.session.Session} answers the protocol's
 * messages, {@code StatementRunner} dispatches each statement, and {@code SessionWiring} builds the
 * parts that run it.
 */
@NullMarked
package io.massifdb.sqlengine.session;

import org.jspecify.annotations.NullMarked;
