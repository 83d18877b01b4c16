package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyReader;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Translates keys and spans of the store to SQL tables, indexes and values. Keys contain row
/// values, so values are shown only to a role that may read the table. Confined to one thread.
public final class KeyNames {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

  private final Rights rights;
  private final CatalogSnapshot catalog;
  private final EvaluationContext context;
  private final NavigableMap<Key, TableDescriptor> byPrefix = new TreeMap<>();
  private final Map<Long, TableLayout> layouts = new HashMap<>();

  public KeyNames(Rights rights, EvaluationContext context) {
    this.rights = rights;
    this.catalog = rights.catalog();
    this.context = context;
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table && !table.isView()) {
        byPrefix.put(span(table).start(), table);
      }
    }
  }

  public static KeySpan span(TableDescriptor table) {
    return table.storageId().span();
  }

  public static KeySpan span(TableDescriptor table, IndexDescriptor index) {
    return table.storageId().span(index.id());
  }

  /// Whether some index of the table can have keys in the span.
  public static boolean holds(KeySpan span, TableDescriptor table) {
    return table.allIndexes().stream().anyMatch(index -> span(table, index).overlaps(span));
  }

  /// The tables that can have keys in the span, in the order of their keys.
  public List<TableDescriptor> tables(KeySpan span) {
    Key before = byPrefix.floorKey(span.start());
    return byPrefix.subMap(before == null ? span.start() : before, span.end()).values().stream()
        .filter(table -> holds(span, table))
        .toList();
  }

  /// The table that a range is named after: the one with `busyKey`, else its first.
  public @Nullable TableDescriptor mainTable(KeySpan range, @Nullable Key busyKey) {
    List<TableDescriptor> tables = tables(range);
    return tables.stream()
        .filter(table -> busyKey != null && span(table).contains(busyKey))
        .findFirst()
        .orElse(tables.isEmpty() ? null : tables.getFirst());
  }

  /// The index that a range is named after: the one with `busyKey`, else its first of the table.
  public static IndexDescriptor mainIndex(
      KeySpan range, TableDescriptor table, @Nullable Key busyKey) {
    IndexDescriptor busy = busyKey == null ? null : index(table, busyKey);
    return busy != null && span(table, busy).overlaps(range)
        ? busy
        : table.allIndexes().stream()
            .filter(index -> span(table, index).overlaps(range))
            .findFirst()
            .orElse(table.primary());
  }

  private static @Nullable IndexDescriptor index(TableDescriptor table, Key key) {
    return table.allIndexes().stream()
        .filter(index -> span(table, index).contains(key))
        .findFirst()
        .orElse(null);
  }

  /// `schema.table`.
  public String name(TableDescriptor table) {
    return catalog.schema(table.schemaId()).map(SchemaDescriptor::name).orElse("")
        + "."
        + table.name();
  }

  public @Nullable String database(Relation relation) {
    return catalog.database(relation.databaseId()).map(DatabaseDescriptor::name).orElse(null);
  }

  /// Formats an index key as `(7, 'a')`; a range boundary may have fewer values than the index has
  /// columns. Returns null if the key has no values, is outside the index, or the role may not see
  /// it.
  public @Nullable String values(TableDescriptor table, IndexDescriptor index, Key key) {
    if (!span(table, index).contains(key)
        || !rights.may("select", table)
        || rights.isSubjectToPolicies(table)) {
      return null;
    }
    TableLayout layout = layouts.computeIfAbsent(table.id(), _ -> TableLayout.of(table, ""));
    KeyReader reader = new KeyReader(key.bytes());
    reader.readId();
    reader.readId();
    List<String> values = new ArrayList<>();
    for (KeyColumn column : layout.index(index.id()).keyColumns()) {
      if (reader.position() >= key.length()) {
        break;
      }
      try {
        values.add(literal(reader.read(column), column.type()));
      } catch (RuntimeException _) {
        // A range boundary need not be a valid row key.
        values.add("...");
        break;
      }
    }
    return values.isEmpty() ? null : "(" + String.join(", ", values) + ")";
  }

  /// Like [#values], for a key in any index of the table. A secondary index's key is prefixed with
  /// the index name.
  public @Nullable String formatBoundary(TableDescriptor table, Key key) {
    IndexDescriptor index = index(table, key);
    if (index == null) {
      return null;
    }
    String values = values(table, index, key);
    return index.id() == table.primary().id()
        ? values
        : Quoting.identifier(index.name()) + (values == null ? "" : " " + values);
  }

  private String literal(@Nullable Object value, SqlType type) {
    if (value == null) {
      return "NULL";
    }
    if (value instanceof Boolean truth) {
      return truth.toString();
    }
    String text = TextFormat.format(value, type, context);
    return type.kind().category() == 'N' && NUMBER.matcher(text).matches()
        ? text
        : "'" + text.replace("'", "''") + "'";
  }
}
