/// Change streams by PostgreSQL's logical replication protocol. A session reaches them through
/// [io.massifdb.changefeed.protocol.SessionReplication].
///
/// | package | job |
/// |---|---|
/// | `slot` | stores slots, leases them to one reader, holds history for them |
/// | `decode` | turns the feed of committed changes into transactions of published rows |
/// | `pgoutput` | the bytes of the plugin's messages |
/// | `protocol` | the commands of a replication connection, and the stream |
@NullMarked
package io.massifdb.sqlengine.replication;

import org.jspecify.annotations.NullMarked;
