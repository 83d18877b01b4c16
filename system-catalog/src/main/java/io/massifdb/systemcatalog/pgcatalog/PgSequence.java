package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;

/// `pg_catalog.pg_sequence`: the options of sequences.
public final class PgSequence extends CatalogTable {
  public PgSequence() {
    super("pg_sequence", 0.4, SystemKey.oid("seqrelid"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (SequenceDescriptor sequence : rows.wantedSequences(database)) {
      rows.add()
          .set("seqrelid", sequence.id())
          .set("seqtypid", sequence.type().oid())
          .set("seqstart", sequence.start())
          .set("seqincrement", sequence.increment())
          .set("seqmax", sequence.maximum())
          .set("seqmin", sequence.minimum())
          .set("seqcache", Math.max(1L, sequence.cache()))
          .set("seqcycle", sequence.cycle());
    }
  }
}
