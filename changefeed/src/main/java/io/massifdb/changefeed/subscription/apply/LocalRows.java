package io.massifdb.changefeed.subscription.apply;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.ddl.Names;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlengine.statement.subscription.ReplicaWrites;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads single rows of a local table, for the changes that cannot be written blindly.
final class LocalRows {
  /// Two values of these types are equal only if their texts are.
  private static final Set<TypeKind> EXACT =
      Set.of(
          TypeKind.BOOLEAN,
          TypeKind.INT2,
          TypeKind.INT4,
          TypeKind.INT8,
          TypeKind.UUID,
          TypeKind.DATE,
          TypeKind.TIMESTAMP,
          TypeKind.TIMESTAMPTZ,
          TypeKind.BYTEA);

  private final ReplicaWrites writes;
  private final TableDescriptor table;
  private final String name;

  /// The columns of an INSERT that writes a whole row.
  private final List<ColumnDescriptor> writable;

  /// A stored row.
  ///
  /// @param leafId the table or partition that holds it
  /// @param values those of [#writable]
  record Row(long leafId, List<@Nullable Object> values) {}

  LocalRows(ReplicaWrites writes, TableDescriptor table) {
    this.writes = writes;
    this.table = table;
    this.name = Names.ownRows(table, writes.catalog());
    this.writable = Each.filter(table.visibleColumns(), it -> !it.isGenerated());
  }

  List<ColumnDescriptor> writable() {
    return writable;
  }

  /// Returns the columns `wanted` of one row that has these values, or null.
  ///
  /// Some types have no equality, and others call different values equal, such as 1.0 and 1.00. So
  /// a row with the same texts is preferred. An equal row serves otherwise, as in PostgreSQL.
  @Nullable Object @Nullable [] search(
      List<ColumnDescriptor> by, List<@Nullable Object> values, List<ColumnDescriptor> wanted) {
    return writes.<@Nullable Object @Nullable []>withExactFloats(() -> {
      @Nullable Object[] same = search(by, values, wanted, false);
      return same == null && Each.any(by, LocalRows::hasLooseEquality)
          ? search(by, values, wanted, true)
          : same;
    });
  }

  private static boolean hasLooseEquality(ColumnDescriptor column) {
    return KeyCodec.isIndexable(column.type()) && !KeyCodec.isExact(column.type());
  }

  private @Nullable Object @Nullable [] search(
      List<ColumnDescriptor> by,
      List<@Nullable Object> values,
      List<ColumnDescriptor> wanted,
      boolean loosely) {
    Query query = new Query();
    for (int i = 0; i < by.size(); i++) {
      ColumnDescriptor column = by.get(i);
      String own = reference(column);
      if (values.get(i) == null) {
        query.conditions.add(text(own) + " = '()'"); // IS NULL also holds for a composite of NULLs
        continue;
      }
      String parameter = query.parameter(column, values.get(i));
      boolean suffices =
          EXACT.contains(column.type().kind()) || (loosely && hasLooseEquality(column));
      if (suffices || isIndexed(column)) {
        query.conditions.add(own + KeyComparison.EQUALS + parameter);
      }
      if (!suffices) {
        query.conditions.add(text(own) + " = " + text(parameter));
      }
    }
    return query.first(Each.map(wanted, LocalRows::reference));
  }

  /// A user's cast can replace the conversion of a value to text, but not that of a record.
  private static String text(String value) {
    return "ROW(" + value + ")::text COLLATE \"C\"";
  }

  private boolean isIndexed(ColumnDescriptor column) {
    return Each.any(
        table.publicIndexes(),
        it -> (it.method() == null || it.isTemporalKey()) && it.columnIds().contains(column.id()));
  }

  /// Returns the row with this key, or null. Columns whose value is NULL are not compared.
  @Nullable Row read(List<ColumnDescriptor> key, @Nullable Object[] values) {
    Query query = new Query();
    for (int i = 0; i < values.length; i++) {
      if (values[i] != null) {
        ColumnDescriptor column = key.get(i);
        query.conditions.add(
            reference(column) + KeyComparison.EQUALS + query.parameter(column, values[i]));
      }
    }
    List<String> selected = new ArrayList<>(Each.map(writable, LocalRows::reference));
    selected.add(table.isPartitioned() ? "target.tableoid::int8" : table.id() + "::int8");
    @Nullable Object[] found = query.first(selected);
    return found == null
        ? null
        : new Row(
            (Long) requireNonNull(found[writable.size()]),
            Arrays.asList(found).subList(0, writable.size()));
  }

  /// Whether the row's values belong into another partition than its own.
  boolean isMisplaced(Row row) {
    TableDescriptor leaf = writes.catalog().table(row.leafId()).orElseThrow();
    String constraint =
        table.isPartitioned() ? PartitionConstraint.of(writes.catalog(), leaf) : null;
    if (constraint == null) {
      return false;
    }
    Query query = new Query();
    List<String> names = Each.map(writable, ColumnDescriptor::name);
    String condition =
        StoredText.replace(
            constraint,
            it -> {
              if (!StoredText.isOwnColumn(it)) {
                return it;
              }
              int at = names.indexOf(leaf.column(StoredText.columnId(it)).name());
              return query.parameter(writable.get(at), row.values().get(at));
            });
    return writes.firstRow("SELECT 1 WHERE " + condition, query.types, query.values) == null;
  }

  /// Names a column of the table, whose alias is `target`.
  static String reference(ColumnDescriptor column) {
    return "target."
        + (column.hidden() ? StoredText.column(column.id()) : Names.quoted(column.name()));
  }

  private final class Query {
    final List<String> conditions = new ArrayList<>(List.of("true"));
    final List<SqlType> types = new ArrayList<>();
    final List<@Nullable Object> values = new ArrayList<>();

    String parameter(ColumnDescriptor column, @Nullable Object value) {
      types.add(column.type().withoutModifiers());
      values.add(value);
      return "$" + values.size();
    }

    @Nullable Object @Nullable [] first(List<String> selected) {
      return writes.firstRow(
          "SELECT %s FROM %s AS target WHERE %s LIMIT 1"
              .formatted(String.join(", ", selected), name, String.join(" AND ", conditions)),
          types,
          values);
    }
  }
}
