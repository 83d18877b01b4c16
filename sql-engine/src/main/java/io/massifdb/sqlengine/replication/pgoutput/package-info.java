/// The options and the messages of PostgreSQL's output plugin `pgoutput`, without I/O.
@NullMarked
package io.massifdb.sqlengine.replication.pgoutput;

import org.jspecify.annotations.NullMarked;
