/// Records a transaction's changes to published tables in their order, for change streams. Start
/// with [io.massifdb.execution.journal.JournalEntry].
@NullMarked
package io.massifdb.execution.journal;

import org.jspecify.annotations.NullMarked;
