/// Reads the committed versions between two timestamps from the ranges that hold them
/// ([ChangeReader]).
@NullMarked
package io.massifdb.txnlayer.changes;

import org.jspecify.annotations.NullMarked;
