/**
 * Work on a store that does not run: {@link io.massifdb.rangestore.recovery.Salvage} saves what can
 * be read of a damaged engine, and {@link io.massifdb.rangestore.recovery.StoppedStore} surveys and
 * rewrites the replicas of a node that survived the loss of a majority.
 */
@NullMarked
package io.massifdb.rangestore.recovery;

import org.jspecify.annotations.NullMarked;
