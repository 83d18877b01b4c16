/// The commands of a connection with `replication=database`
/// ([io.massifdb.sqlengine.replication.protocol.ReplicationCommands]), and the stream that
/// START_REPLICATION begins.
@NullMarked
package io.massifdb.sqlengine.replication.protocol;

import org.jspecify.annotations.NullMarked;
