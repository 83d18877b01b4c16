/// The options and the messages of PostgreSQL's output plugin `pgoutput`, without I/O.
@NullMarked
package io.massifdb.changefeed.pgoutput;

import org.jspecify.annotations.NullMarked;
