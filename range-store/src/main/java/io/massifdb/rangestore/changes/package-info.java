/**
 * What a store keeps for readers of changes: logs of recently written keys ({@link ChangeLog}), and
 * the rules on which history may go ({@link StoreHistory}).
 */
@NullMarked
package io.massifdb.rangestore.changes;

import org.jspecify.annotations.NullMarked;
