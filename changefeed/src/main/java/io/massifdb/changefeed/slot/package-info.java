/// Replication slots. Each has an entry in the system range and a hold on history ([Slots]), and
/// one session at a time reads it ([SlotLease]).
@NullMarked
package io.massifdb.changefeed.slot;

import org.jspecify.annotations.NullMarked;
