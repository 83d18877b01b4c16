/// Decides whether a plain read takes a speculative lock. A node keeps a [ReadProfile] for each
/// read, and a statement passes its profiles to its transaction in a [Speculation].
@NullMarked
package io.massifdb.txnlayer.speculation;

import org.jspecify.annotations.NullMarked;
