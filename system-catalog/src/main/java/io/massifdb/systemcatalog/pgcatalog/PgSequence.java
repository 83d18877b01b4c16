package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.expression.type.SqlType;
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
          .set("seqtypid", type(sequence).oid())
          .set("seqstart", sequence.start())
          .set("seqincrement", sequence.increment())
          .set("seqmax", sequence.maximum())
          .set("seqmin", sequence.minimum())
          .set("seqcache", Math.max(1L, sequence.cache()))
          .set("seqcycle", sequence.cycle());
    }
  }

  /// Infers the `AS` type from the sequence's limit. The type is not stored, because the limits are
  /// its only effect.
  public static SqlType type(SequenceDescriptor sequence) {
    long limit = sequence.increment() > 0 ? sequence.maximum() : -1 - sequence.minimum();
    return limit == Integer.MAX_VALUE
        ? SqlType.INT4
        : limit == Short.MAX_VALUE ? SqlType.INT2 : SqlType.INT8;
  }
}
