/// Replication slots: an entry in the system range and a hold on history for each
/// ([io.massifdb.sqlengine.replication.slot.Slots]), read by one session at a time
/// ([io.massifdb.sqlengine.replication.slot.SlotLease]).
@NullMarked
package io.massifdb.sqlengine.replication.slot;

import org.jspecify.annotations.NullMarked;
