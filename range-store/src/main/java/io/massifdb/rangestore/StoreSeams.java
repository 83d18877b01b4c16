package io.massifdb.rangestore;

import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.kvapi.seam.Engine;
import io.massifdb.kvapi.seam.RandomSource;
import io.massifdb.kvapi.seam.Scheduler;
import io.massifdb.kvapi.seam.Transport;

/// A store's access to the outside world. `disk` holds the Raft log and incoming snapshots.
public record StoreSeams(
    Engine engine,
    Disk disk,
    Clock clock,
    RandomSource random,
    Scheduler scheduler,
    Transport transport) {}
