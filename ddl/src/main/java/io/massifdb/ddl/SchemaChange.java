package io.massifdb.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The result of a DDL statement: the next catalog, and its effects on the data.
///
/// @param catalog the snapshot after it
/// @param effects what must follow in the data, and what the client is told
public record SchemaChange(CatalogSnapshot catalog, List<Effect> effects) {
  public SchemaChange {
    effects = List.copyOf(effects);
  }

  public sealed interface Effect {}

  public record NewIndex(long tableId, int indexId) implements Effect {}

  /// @param stale an SQL condition that selects the rows which still lack the value
  public record NewDefault(long tableId, String column, String stale) implements Effect {}

  /// The alias by which the condition of a [NewCheck] can refer to the row.
  public static final String ROW = "child_row";

  /// Fails the statement if `violated` is true for any existing row.
  ///
  /// @param error makes the error for the table that stores such a row, which may be a partition
  /// @param detail an SQL expression over such a row, which gives the error's detail
  /// @param definerId the table or domain whose owner wrote the condition
  public record NewCheck(
      long tableId,
      String violated,
      Function<TableDescriptor, SqlException> error,
      @Nullable String detail,
      long definerId)
      implements Effect {
    public NewCheck(
        long tableId,
        String violated,
        Function<TableDescriptor, SqlException> error,
        @Nullable String detail) {
      this(tableId, violated, error, detail, tableId);
    }

    public NewCheck(long tableId, String violated, Function<TableDescriptor, SqlException> error) {
      this(tableId, violated, error, null);
    }
  }

  /// A column that replaces one of another type.
  ///
  /// @param columnId the new column
  /// @param old the replaced column, whose values are still stored under its id
  /// @param value an SQL expression over the old row
  public record NewValue(long tableId, int columnId, ColumnDescriptor old, String value)
      implements Effect {}

  /// A generated column whose values change, so that its constraints must be checked again.
  public record NewExpression(long tableId, int columnId) implements Effect {}

  /// A table whose rows must be rewritten because their key changes.
  ///
  /// @param old the table before the change
  /// @param values SQL expressions over the old row, by column id; other columns are copied
  public record Rewrite(TableDescriptor old, Map<Integer, String> values) implements Effect {
    public Rewrite {
      values = Map.copyOf(values);
    }
  }

  /// A table that has a new place in a tree of partitions, or whose tree is in another set. It and
  /// the tables below it must move to the tenant groups in which they now belong.
  public record Regroup(long tableId) implements Effect {}

  /// A sequence whose position belongs to the transaction from now on.
  ///
  /// @param value the next value; null if the sequence goes on from where it stands
  public record Restart(SequenceDescriptor sequence, @Nullable Long value) implements Effect {}

  /// A message for the client.
  public record Notice(String sqlState, String message, @Nullable String detail) implements Effect {
    public Notice(String sqlState, String message) {
      this(sqlState, message, null);
    }
  }

  public static SchemaChange of(CatalogSnapshot catalog) {
    return new SchemaChange(catalog, List.of());
  }

  public static SchemaChange nothing(CatalogSnapshot catalog, String sqlState, String message) {
    return of(catalog).with(new Notice(sqlState, message));
  }

  /// Combines this change with a later one that was computed from its catalog.
  public SchemaChange then(SchemaChange next) {
    List<Effect> all = new ArrayList<>(effects);
    all.addAll(next.effects);
    all.removeIf(it -> it instanceof NewIndex index && !next.has(index));
    return new SchemaChange(next.catalog, all);
  }

  public SchemaChange with(Effect effect) {
    return then(new SchemaChange(catalog, List.of(effect)));
  }

  /// Indexes of tables with rows, in state DELETE_ONLY: to be filled before they become public.
  public List<NewIndex> newIndexes() {
    return only(NewIndex.class);
  }

  /// Added columns whose value existing rows must get one by one.
  public List<NewDefault> newDefaults() {
    return only(NewDefault.class);
  }

  public List<NewCheck> checks() {
    return only(NewCheck.class);
  }

  public List<NewValue> newValues() {
    return only(NewValue.class);
  }

  public List<NewExpression> newExpressions() {
    return only(NewExpression.class);
  }

  public List<Rewrite> rewrites() {
    return only(Rewrite.class);
  }

  public List<Regroup> regroups() {
    return only(Regroup.class);
  }

  public List<Restart> restarts() {
    return only(Restart.class);
  }

  public List<Notice> notices() {
    return only(Notice.class);
  }

  private <T extends Effect> List<T> only(Class<T> kind) {
    return effects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /// Whether the index still exists. A later action of the same statement may have dropped or
  /// replaced it.
  private boolean has(NewIndex index) {
    return catalog
        .table(index.tableId())
        .filter(table -> table.allIndexes().stream().anyMatch(it -> it.id() == index.indexId()))
        .isPresent();
  }
}
