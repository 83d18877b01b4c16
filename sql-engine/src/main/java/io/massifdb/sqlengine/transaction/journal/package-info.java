/// Decides what a transaction records in the journals of published tables, for change streams.
@NullMarked
package io.massifdb.sqlengine.transaction.journal;

import org.jspecify.annotations.NullMarked;
