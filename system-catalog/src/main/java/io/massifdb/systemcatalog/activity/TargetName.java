package io.massifdb.systemcatalog.activity;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.kvapi.Key;
import io.massifdb.systemcatalog.state.LockTarget;
import io.massifdb.systemcatalog.table.RowSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The target of a lock in words; a part is null where there is none, or it is gone from the
/// catalog.
///
/// @param key such as `(id)=(7)`; null too for a role that may not read these columns
public record TargetName(
    @Nullable String database,
    @Nullable String schema,
    @Nullable String table,
    @Nullable String index,
    @Nullable String key) {
  public static final TargetName NONE = new TargetName(null, null, null, null, null);
  private static final int VALUE_CHARACTERS_MAX = 200;

  public static TargetName of(
      @Nullable LockTarget target, Rights rights, EvaluationContext values) {
    CatalogSnapshot catalog = rights.catalog();
    return switch (target) {
      case null -> NONE;
      case LockTarget.OnRelation(long id) ->
          catalog.table(id).map(table -> of(table, catalog, null, null)).orElse(NONE);
      case LockTarget.OnRow row ->
          catalog
              .table(row.tableId())
              .map(table -> ofRow(row.key(), table, rights, values))
              .orElse(NONE);
      case LockTarget.Advisory(long databaseId, boolean pair, long number) ->
          new TargetName(
              database(databaseId, catalog),
              null,
              null,
              null,
              pair ? "(" + (int) (number >> 32) + ", " + (int) number + ")" : "(" + number + ")");
      case LockTarget.OnTransaction _, LockTarget.OnVirtualTransaction _ -> NONE;
    };
  }

  private static TargetName ofRow(
      Key key, TableDescriptor table, Rights rights, EvaluationContext values) {
    TableLayout layout = TableLayout.of(table, "");
    for (IndexLayout index : layout.indexes()) {
      if (index.span().contains(key)) {
        boolean mayRead =
            index.isOrdered()
                && !rights.isSubjectToPolicies(table)
                && index.keyOrdinals().stream()
                    .allMatch(
                        at -> rights.mayOnColumn("select", table, layout.columns().get(at).id()));
        return of(
            table,
            rights.catalog(),
            index.name(),
            mayRead ? text(key, layout, index, values) : null);
      }
    }
    return of(table, rights.catalog(), null, null);
  }

  /// Returns null if the key cannot be printed, so that a printing error never replaces a
  /// conflict's error.
  private static @Nullable String text(
      Key key, TableLayout table, IndexLayout index, EvaluationContext context) {
    try {
      return print(key, table, index, context);
    } catch (RuntimeException _) {
      return null;
    }
  }

  private static String print(
      Key key, TableLayout table, IndexLayout index, EvaluationContext context) {
    @Nullable Object[] values = KeyCodec.decode(key.bytes(), index.keyColumns());
    List<String> names = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      names.add(table.columns().get(index.keyOrdinals().get(i)).name());
      Object value = values[i];
      String text =
          value == null
              ? "null"
              : TextFormat.format(value, index.keyColumns().get(i).type(), context);
      texts.add(
          text.length() > VALUE_CHARACTERS_MAX
              ? text.substring(0, VALUE_CHARACTERS_MAX) + "..."
              : text);
    }
    return "(" + String.join(", ", names) + ")=(" + String.join(", ", texts) + ")";
  }

  private static TargetName of(
      TableDescriptor table,
      CatalogSnapshot catalog,
      @Nullable String index,
      @Nullable String key) {
    return new TargetName(
        database(table.databaseId(), catalog),
        catalog.schema(table.schemaId()).map(SchemaDescriptor::name).orElse(null),
        table.name(),
        index,
        key);
  }

  private static @Nullable String database(long id, CatalogSnapshot catalog) {
    return catalog.database(id).map(DatabaseDescriptor::name).orElse(null);
  }

  public @Nullable String qualified() {
    return table == null ? null : schema + "." + table;
  }

  RowSet.Row addTo(RowSet rows) {
    return rows.add()
        .set("database_name", database)
        .set("table_name", qualified())
        .set("index_name", index)
        .set("key", key);
  }
}
