/**
 * What decides whether a plain read takes a speculative lock: the {@link
 * io.massifdb.txnlayer.speculation.ReadProfile} that a node keeps of it, and the {@link
 * io.massifdb.txnlayer.speculation.Speculation} by which a statement hands its profiles to its
 * transaction.
 */
@NullMarked
package io.massifdb.txnlayer.speculation;

import org.jspecify.annotations.NullMarked;
