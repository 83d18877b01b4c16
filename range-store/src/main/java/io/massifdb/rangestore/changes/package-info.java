/// Support for reading changes: logs of recently written keys ([ChangeLog]), and the rules for
/// discarding history ([StoreHistory]).
@NullMarked
package io.massifdb.rangestore.changes;

import org.jspecify.annotations.NullMarked;
