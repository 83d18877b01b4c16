package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_sequences`: sequences with names and their last value.
public final class PgSequences extends CatalogTable {
  public PgSequences() {
    super("pg_sequences", 0.4, SystemKey.name("sequencename"), SystemKey.schema("schemaname"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (SequenceDescriptor sequence : rows.wantedSequences(database)) {
      rows.add()
          .set("schemaname", database.schemaName(sequence.schemaId()))
          .set("sequencename", sequence.name())
          .set("sequenceowner", database.roleName(sequence.owner()))
          .set("data_type", sequence.type().oid())
          .set("start_value", sequence.start())
          .set("min_value", sequence.minimum())
          .set("max_value", sequence.maximum())
          .set("increment_by", sequence.increment())
          .set("cycle", sequence.cycle())
          .set("cache_size", Math.max(1L, sequence.cache()))
          .setOnRead(
              "last_value",
              session ->
                  mayRead(sequence, session)
                      ? session.state().lastSequenceValue(sequence.id())
                      : null);
    }
  }

  /// `pg_sequence_last_value`.
  public static @Nullable Long lastValue(long oid, DatabaseView database) {
    if (database.catalog().relation(oid).orElse(null) instanceof SequenceDescriptor sequence
        && !mayRead(sequence, database)) {
      return null;
    }
    return database.state().lastSequenceValue(oid);
  }

  /// `pg_get_sequence_data`. Both fields are NULL unless the role may select from such a sequence.
  public static RecordValue data(long oid, DatabaseView database) {
    List<SqlType> types = List.of(SqlType.INT8, SqlType.BOOLEAN);
    if (database.catalog().relation(oid).orElse(null) instanceof SequenceDescriptor sequence
        && database.context().rights().may("select", sequence)) {
      SequencePosition position = database.state().sequencePosition(sequence);
      return new RecordValue(types, List.of(position.value(), position.called()));
    }
    return new RecordValue(types, Collections.<@Nullable Object>nCopies(2, null));
  }

  private static boolean mayRead(SequenceDescriptor sequence, DatabaseView database) {
    Rights rights = database.context().rights();
    return rights.may("select", sequence) || rights.may("usage", sequence);
  }
}
