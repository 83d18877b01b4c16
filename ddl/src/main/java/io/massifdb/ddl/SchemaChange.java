package io.massifdb.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a definition changes.
 *
 * @param catalog the snapshot after it
 * @param newIndexes indexes of tables with rows, in state DELETE_ONLY: to be filled before they
 *     become public
 * @param newDefaults added columns whose value existing rows must get one by one
 * @param checks constraints that existing rows must be checked against, as SQL conditions
 * @param newValues columns whose values are computed from a column that they replace
 * @param rewrites tables whose rows are written again, under another key
 * @param restarts sequences to set once the change is stored
 * @param notices for the client, such as {@code relation "t" already exists, skipping}
 */
public record SchemaChange(
    CatalogSnapshot catalog,
    List<NewIndex> newIndexes,
    List<NewDefault> newDefaults,
    List<NewCheck> checks,
    List<NewValue> newValues,
    List<Rewrite> rewrites,
    List<Restart> restarts,
    List<Notice> notices) {
  public SchemaChange {
    newValues = List.copyOf(newValues);
    rewrites = List.copyOf(rewrites);
    restarts = List.copyOf(restarts);
    newIndexes = List.copyOf(newIndexes);
    newDefaults = List.copyOf(newDefaults);
    checks = List.copyOf(checks);
    notices = List.copyOf(notices);
  }

  public record NewIndex(long tableId, int indexId) {}

  /**
   * @param stale SQL condition over the rows that do not have their value yet
   */
  public record NewDefault(long tableId, String column, String stale) {}

  /** By what name the condition of a {@link NewCheck} may call the row. */
  public static final String ROW = "child_row";

  /**
   * Existing rows for which {@code violated} is true make the statement fail.
   *
   * @param detail SQL expression over such a row, which gives the error's detail
   * @param definerId the table or domain whose owner wrote the condition
   */
  public record NewCheck(
      long tableId, String violated, SqlException error, @Nullable String detail, long definerId) {
    public NewCheck(long tableId, String violated, SqlException error, @Nullable String detail) {
      this(tableId, violated, error, detail, tableId);
    }

    public NewCheck(long tableId, String violated, SqlException error) {
      this(tableId, violated, error, null);
    }
  }

  /** With a further check. */
  public SchemaChange with(NewCheck check) {
    return then(
        new SchemaChange(
            catalog,
            List.of(),
            List.of(),
            List.of(check),
            List.of(),
            List.of(),
            List.of(),
            List.of()));
  }

  public SchemaChange with(NewDefault added) {
    return then(
        new SchemaChange(
            catalog,
            List.of(),
            List.of(added),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of()));
  }

  public SchemaChange with(NewIndex index) {
    return then(
        new SchemaChange(
            catalog,
            List.of(index),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of()));
  }

  public SchemaChange with(NewValue value) {
    return then(
        new SchemaChange(
            catalog,
            List.of(),
            List.of(),
            List.of(),
            List.of(value),
            List.of(),
            List.of(),
            List.of()));
  }

  public SchemaChange with(Rewrite rewrite) {
    return then(
        new SchemaChange(
            catalog,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(rewrite),
            List.of(),
            List.of()));
  }

  public SchemaChange with(Restart restart) {
    return then(
        new SchemaChange(
            catalog,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(restart),
            List.of()));
  }

  public SchemaChange with(Notice notice) {
    return then(
        new SchemaChange(
            catalog,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(notice)));
  }

  /**
   * A column that was replaced by one of another type.
   *
   * @param columnId of the new column
   * @param old the column as it was; its values are still there under its id
   * @param value SQL expression over the old row
   */
  public record NewValue(long tableId, int columnId, ColumnDescriptor old, String value) {}

  /**
   * A table whose rows are written again, because the key under which they lie changes.
   *
   * @param old the table as it was
   * @param values by column id, SQL expressions over the old row; other columns are copied
   */
  public record Rewrite(TableDescriptor old, Map<Integer, String> values) {
    public Rewrite {
      values = Map.copyOf(values);
    }
  }

  /** A sequence that goes on at another value. */
  public record Restart(SequenceDescriptor sequence, long value) {}

  /** What the client is told. */
  public record Notice(String sqlState, String message, @Nullable String detail) {
    public Notice(String sqlState, String message) {
      this(sqlState, message, null);
    }
  }

  public static SchemaChange of(CatalogSnapshot catalog) {
    return new SchemaChange(
        catalog, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
  }

  public static SchemaChange nothing(CatalogSnapshot catalog, String sqlState, String message) {
    return of(catalog).with(new Notice(sqlState, message));
  }

  /** This change, then another that was computed upon it. */
  public SchemaChange then(SchemaChange next) {
    return new SchemaChange(
        next.catalog,
        concat(newIndexes, next.newIndexes).stream().filter(index -> next.has(index)).toList(),
        concat(newDefaults, next.newDefaults),
        concat(checks, next.checks),
        concat(newValues, next.newValues),
        concat(rewrites, next.rewrites),
        concat(restarts, next.restarts),
        concat(notices, next.notices));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    List<T> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }

  /** A later action of the same statement may have dropped or replaced it. */
  private boolean has(NewIndex index) {
    return catalog
        .table(index.tableId())
        .filter(table -> table.allIndexes().stream().anyMatch(it -> it.id() == index.indexId()))
        .isPresent();
  }
}
