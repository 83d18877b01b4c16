/// The SQL functions on slots ([SessionReplication]), the commands of a replication connection
/// ([ReplicationCommands]), and the stream that START_REPLICATION begins.
@NullMarked
package io.massifdb.changefeed.protocol;

import org.jspecify.annotations.NullMarked;
