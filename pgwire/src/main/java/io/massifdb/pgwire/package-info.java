/// The server's side of the PostgreSQL protocol, version 3, without sockets or threads.
///
/// The host feeds bytes to a [FrontendDecoder] and hands the messages to the connection's
/// [PgConnection]. That state machine handles start-up and authentication through the
/// [ConnectionHost], and then calls the [SessionPort] for each statement. Answers go through
/// [MessageWriter].
///
/// The connection keeps the messages of a batch until the client has seen an answer, so that it can
/// serve them again after a conflict ([Round]).
@NullMarked
package io.massifdb.pgwire;

import org.jspecify.annotations.NullMarked;
