/// The sources of a node's metrics below SQL: health, ranges, Raft, the engine, the disk and the
/// calls to other nodes. They read counters and published state when somebody asks, and need no
/// quorum. The state of backups, schedules and slots is read ahead, in the background.
@NullMarked
package io.massifdb.server.metrics;

import org.jspecify.annotations.NullMarked;
