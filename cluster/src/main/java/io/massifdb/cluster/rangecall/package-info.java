/// Carries batches to the ranges of this and other nodes, under admission control. A sender waits
/// for as long as its batch makes progress, and cancels the batch when it gives up.
@NullMarked
package io.massifdb.cluster.rangecall;

import org.jspecify.annotations.NullMarked;
