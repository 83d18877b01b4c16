package io.massifdb.execution.access;

import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import org.jspecify.annotations.Nullable;

/// The write operators' view of their transaction's journal.

public interface Journal {
  /// For plans that run without a session.
  Journal NONE =
      new Journal() {
        @Override
        public @Nullable JournalEntry heading(long tableId) {
          return null;
        }

        @Override
        public JournalStep nextStep(DataAccess data) {
          throw new AssertionError("nothing is recorded without a session");
        }
      };

  /// An entry without rows for the table as it is now, or null if its changes are not recorded.
  @Nullable JournalEntry heading(long tableId);

  JournalStep nextStep(DataAccess data);
}
