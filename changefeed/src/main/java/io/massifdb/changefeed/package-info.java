/// Change streams by PostgreSQL's logical replication protocol. A package imports only those above
/// it in this list.
///
/// - `feed`: orders the committed changes of ranges into transactions.
/// - `slot`: stores slots, leases each to one reader, and holds history for them.
/// - `pgoutput`: the bytes of the output plugin's messages.
/// - `decode`: turns the feed into transactions of published rows.
/// - `protocol`: the commands and functions of clients, and the stream.
///
/// Sessions call it through [NodeStreams]. The package `subscription` is the protocol's client.
@NullMarked
package io.massifdb.changefeed;

import org.jspecify.annotations.NullMarked;
