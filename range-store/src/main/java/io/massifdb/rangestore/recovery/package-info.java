/// Offline repair of a stopped store. [Salvage] saves what can be read of a damaged engine, and
/// [StoppedStore] surveys and rewrites the replicas of a node that survived the loss of a majority.
@NullMarked
package io.massifdb.rangestore.recovery;

import org.jspecify.annotations.NullMarked;
