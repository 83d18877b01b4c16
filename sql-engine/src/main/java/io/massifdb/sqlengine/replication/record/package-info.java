/// Decides what a transaction records in the journals of published tables, and records the effects
/// of DDL. Start with [io.massifdb.sqlengine.replication.record.SessionJournal].
@NullMarked
package io.massifdb.sqlengine.replication.record;

import org.jspecify.annotations.NullMarked;
