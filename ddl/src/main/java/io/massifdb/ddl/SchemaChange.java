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
 * @param effects what must follow in the data, and what the client is told
 */
public record SchemaChange(CatalogSnapshot catalog, List<Effect> effects) {
  public SchemaChange {
    effects = List.copyOf(effects);
  }

  public sealed interface Effect {}

  public record NewIndex(long tableId, int indexId) implements Effect {}

  /**
   * @param stale SQL condition over the rows that do not have their value yet
   */
  public record NewDefault(long tableId, String column, String stale) implements Effect {}

  /** By what name the condition of a {@link NewCheck} may call the row. */
  public static final String ROW = "child_row";

  /**
   * Existing rows for which {@code violated} is true make the statement fail.
   *
   * @param detail SQL expression over such a row, which gives the error's detail
   * @param definerId the table or domain whose owner wrote the condition
   */
  public record NewCheck(
      long tableId, String violated, SqlException error, @Nullable String detail, long definerId)
      implements Effect {
    public NewCheck(long tableId, String violated, SqlException error, @Nullable String detail) {
      this(tableId, violated, error, detail, tableId);
    }

    public NewCheck(long tableId, String violated, SqlException error) {
      this(tableId, violated, error, null);
    }
  }

  /**
   * A column that was replaced by one of another type.
   *
   * @param columnId of the new column
   * @param old the column as it was; its values are still there under its id
   * @param value SQL expression over the old row
   */
  public record NewValue(long tableId, int columnId, ColumnDescriptor old, String value)
      implements Effect {}

  /**
   * A table whose rows are written again, because the key under which they lie changes.
   *
   * @param old the table as it was
   * @param values by column id, SQL expressions over the old row; other columns are copied
   */
  public record Rewrite(TableDescriptor old, Map<Integer, String> values) implements Effect {
    public Rewrite {
      values = Map.copyOf(values);
    }
  }

  /** A sequence that goes on at another value. */
  public record Restart(SequenceDescriptor sequence, long value) implements Effect {}

  /** What the client is told. */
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

  /** This change, then another that was computed upon it. */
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

  public List<Rewrite> rewrites() {
    return only(Rewrite.class);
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

  /** A later action of the same statement may have dropped or replaced it. */
  private boolean has(NewIndex index) {
    return catalog
        .table(index.tableId())
        .filter(table -> table.allIndexes().stream().anyMatch(it -> it.id() == index.indexId()))
        .isPresent();
  }
}
