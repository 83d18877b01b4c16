package io.massifdb.ddl.sequence;

import io.massifdb.catalog.CatalogNames;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.parser.SequenceNames;
import java.util.ArrayList;
import java.util.List;

/**
 * Columns that take their values from a sequence. That is another thing than the column that owns
 * it, with which it is dropped: `ALTER SEQUENCE … OWNED BY` changes no default.
 */
public final class SequenceUses {
  private SequenceUses() {}

  private record Use(TableDescriptor table, ColumnDescriptor column) {}

  private static List<Use> of(SequenceDescriptor sequence, CatalogSnapshot catalog) {
    String schema = catalog.schema(sequence.schemaId()).map(SchemaDescriptor::name).orElse("");
    List<Use> uses = new ArrayList<>();
    for (TableDescriptor table : catalog.tables(sequence.databaseId())) {
      for (ColumnDescriptor column : table.publicColumns()) {
        if (reads(column, sequence, schema)) {
          uses.add(new Use(table, column));
        }
      }
    }
    return uses;
  }

  private static boolean reads(
      ColumnDescriptor column, SequenceDescriptor sequence, String schema) {
    if (column.filling().isIdentity()) {
      return column.ownedSequenceId() == sequence.id();
    }
    String value = column.defaultSql();
    List<String> name = value == null ? List.of() : SequenceNames.in(value);
    return !name.isEmpty()
        && name.getLast().equals(sequence.name())
        && (name.size() == 1 || name.get(name.size() - 2).equals(schema));
  }

  /**
   * Looks up the sequences of new defaults, which are otherwise resolved only when a row is
   * written. The lookup makes the change conflict with a concurrent DROP or RENAME of the sequence.
   */
  public static void lookUpNew(CatalogSnapshot before, DdlContext after) {
    for (TableDescriptor table : after.catalog().tablesChangedSince(before)) {
      List<ColumnDescriptor> old =
          before.table(table.id()).map(TableDescriptor::columns).orElse(List.of());
      for (ColumnDescriptor column : table.columns()) {
        String value = column.defaultSql();
        List<String> name =
            value == null || old.contains(column) ? List.of() : SequenceNames.in(value);
        if (!name.isEmpty()) {
          var _ =
              CatalogNames.relation(
                  name.subList(Math.max(0, name.size() - 2), name.size()),
                  after.catalog(),
                  after.databaseId(),
                  after.searchPath());
        }
      }
    }
  }

  /**
   * Before a sequence is dropped.
   *
   * @param cascade whether the defaults may go; an identity column keeps its sequence in any case
   */
  public static void requireNone(
      SequenceDescriptor sequence, boolean cascade, CatalogSnapshot catalog) {
    for (Use use : of(sequence, catalog)) {
      String column = "column %s of table %s".formatted(use.column().name(), use.table().name());
      if (use.column().filling().isIdentity()) {
        throw new SqlException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop sequence " + sequence.name() + " because " + column + " requires it",
            null,
            "You can drop " + column + " instead.");
      }
      if (!cascade) {
        throw new SqlException(
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "cannot drop sequence " + sequence.name() + " because other objects depend on it",
            "default value for " + column + " depends on sequence " + sequence.name(),
            "Use DROP ... CASCADE to drop the dependent objects too.");
      }
    }
  }

  /** The catalog without defaults that read a sequence which is gone. */
  public static CatalogSnapshot withoutDefaults(
      SequenceDescriptor sequence, CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (Use use : of(sequence, catalog)) {
      TableDescriptor table = result.table(use.table().id()).orElse(use.table());
      result =
          result.with(
              table
                  .withColumn(
                      use.column().id(), column -> column.withDefault(null).withOwnedSequence(0))
                  .withVersion(table.version() + 1));
    }
    return result;
  }
}
