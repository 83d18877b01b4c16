/**
 * The server's side of the PostgreSQL protocol, version 3, without sockets or threads.
 *
 * <p>The host feeds bytes to a {@link FrontendDecoder} and hands the messages to the connection's
 * {@link PgConnection}. That state machine handles start-up and authentication through the {@link
 * ConnectionHost}, and then calls the {@link SessionPort} for each statement. Answers go through
 * {@link MessageWriter}.
 *
 * <p>The connection keeps the messages of a batch until the client has seen an answer, so that it
 * can serve them again after a conflict ({@link Round}).
 */
@NullMarked
package io.massifdb.pgwire;

import org.jspecify.annotations.NullMarked;
