package io.massifdb.server.session;

import io.massifdb.server.schema.SchemaChange;
import io.massifdb.sqlfrontend.catalog.SequenceDescriptor;
import io.massifdb.sqlfrontend.catalog.SequencePosition;

/** What a committed definition still asks for: it runs before the statement is acknowledged. */
sealed interface SchemaWork {
  /** Bring a new index from DELETE_ONLY to PUBLIC. */
  record FillIndex(SchemaChange.NewIndex index, String statement) implements SchemaWork {}

  /** Take a dropped index from WRITE_ONLY to nothing. */
  record RetireIndex(SchemaChange.NewIndex index, String statement) implements SchemaWork {}

  /** Store the position of a restarted sequence, which only its transaction has used so far. */
  final class Restart implements SchemaWork {
    final SequenceDescriptor sequence;
    SequencePosition position;

    Restart(SchemaChange.Restart restart) {
      this.sequence = restart.sequence();
      this.position = new SequencePosition(restart.value(), false);
    }
  }
}
