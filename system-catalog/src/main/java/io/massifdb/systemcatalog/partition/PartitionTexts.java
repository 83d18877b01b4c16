package io.massifdb.systemcatalog.partition;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionConstraint;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.expression.call.CatalogFunctionPort;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.zone.Zone;
import io.massifdb.sqlfrontend.deparse.Style;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keys, bounds and constraints of partitions as SQL text.
public final class PartitionTexts {
  private static final String BOUND = "{PARTITIONBOUNDSPEC :relid ";

  private PartitionTexts() {}

  /// `pg_class.relpartbound`.
  static String boundTree(long tableId) {
    return BOUND + tableId + "}";
  }

  public static boolean isBound(String tree) {
    return tree.startsWith(BOUND);
  }

  /// `pg_get_expr` of a bound.
  public static @Nullable String bound(
      String tree, DatabaseView database, CatalogFunctionPort names) {
    long id = Long.parseLong(tree.substring(BOUND.length(), tree.length() - 1));
    TableDescriptor parent =
        database.table(id).map(it -> PartitionTree.bounding(database.catalog(), it)).orElse(null);
    if (parent == null) {
      return null;
    }
    return showsBounds(database.table(id).orElseThrow(), database)
        ? bound(parent, id, new Naming(database.state().values(), names))
        : DatabaseView.HIDDEN;
  }

  /// The bounds that a partition has lost are former texts of its own and of its parent.
  private static boolean showsBounds(TableDescriptor partition, DatabaseView database) {
    Rights rights = database.context().rights();
    CatalogSnapshot then = database.catalog();
    CatalogSnapshot today = rights.catalog();
    return Each.any(PartitionTree.lineage(then, partition), rights::maySeeTextsOf)
        || today
            .table(partition.id())
            .filter(it -> bounds(it, today).equals(bounds(partition, then)))
            .isPresent();
  }

  /// The bounds of the partition and of those above it.
  private static List<PartitionBound> bounds(TableDescriptor partition, CatalogSnapshot catalog) {
    return PartitionTree.lineage(catalog, partition).stream()
        .flatMap(it ->
            Stream.ofNullable(PartitionTree.bounding(catalog, it))
                .map(parent -> parent.partitioning().boundOf(it.id())))
        .toList();
  }

  static String bound(TableDescriptor parent, long id, EvaluationContext session) {
    List<SqlType> types = PartitionScheme.of(parent).types();
    return switch (parent.partitioning().boundOf(id)) {
      case PartitionBound.Default _ -> "DEFAULT";
      case PartitionBound.In in ->
          "FOR VALUES IN " + values(in.values(), _ -> types.getFirst(), session);
      case PartitionBound.Range range ->
          "FOR VALUES FROM "
              + values(range.from(), types::get, session)
              + " TO "
              + values(range.to(), types::get, session);
      case PartitionBound.Hash hash ->
          "FOR VALUES WITH (modulus %d, remainder %d)".formatted(hash.modulus(), hash.remainder());
    };
  }

  /// Reads and writes values in the session's styles, and `reg*` values as its names of their
  /// objects.
  record Naming(EvaluationContext styles, CatalogFunctionPort catalog)
      implements EvaluationContext {
    @Override
    public Zone timeZone() {
      return styles.timeZone();
    }

    @Override
    public TextStyle textStyle() {
      return styles.textStyle();
    }

    @Override
    public boolean hidesType(String name) {
      return catalog.hidesType(name);
    }
  }

  private static String values(
      List<PartitionBound.Value> values, IntFunction<SqlType> types, EvaluationContext session) {
    return IntStream.range(0, values.size())
        .mapToObj(i -> value(values.get(i), types.apply(i), session))
        .collect(Collectors.joining(", ", "(", ")"));
  }

  /// Without quotes only where the bare constant would be read as a value of the type.
  private static String value(PartitionBound.Value value, SqlType type, EvaluationContext session) {
    Object datum = value.datum(type);
    if (datum == null) {
      return value.limit() == PartitionBound.Limit.VALUE ? "NULL" : value.limit().name();
    }
    if (datum instanceof Boolean truth) {
      return truth.toString();
    }
    String text = TextFormat.format(datum, type, session);
    boolean bare =
        (type.kind() == TypeKind.INT4 && !text.startsWith("-"))
            || (type.kind() == TypeKind.NUMERIC && text.matches("\\d+\\.\\d+"));
    return bare ? text : Quoting.literal(text);
  }

  /// `pg_get_partkeydef`.
  public static @Nullable String key(long oid, DatabaseView database) {
    TableDescriptor table = database.table(oid).filter(TableDescriptor::isPartitioned).orElse(null);
    if (table == null) {
      return null;
    }
    StringJoiner text = new StringJoiner(", ", table.partitioning().strategy() + " (", ")");
    List<Integer> ids = table.partitioning().keyColumnIds();
    for (int place = 0; place < ids.size(); place++) {
      ColumnDescriptor column = table.column(ids.get(place));
      String key =
          column.hidden()
              ? database.printed(
                  Definition.of(table, column.id()),
                  (deparser, it) -> deparser.indexKey(it, Style.PLAIN))
              : Quoting.identifier(column.name());
      OrderedClass named = AccessMethods.ofPartitionKey(table, place);
      text.add(
          table.declarations().partitionClasses().containsKey(place)
              ? key + " " + ExtensionCatalog.qualified(named.extension(), named.name(), database)
              : key);
    }
    return text.toString();
  }

  /// `pg_get_partition_constraintdef`.
  public static @Nullable String constraint(long oid, DatabaseView database) {
    TableDescriptor table = database.table(oid).orElse(null);
    String text = table == null ? null : PartitionConstraint.of(database.catalog(), table);
    if (table == null || text == null) {
      return null;
    }
    // The constraint of a default partition lists the bounds of all others.
    Rights rights = database.context().rights();
    CatalogSnapshot today = rights.catalog();
    return Each.any(PartitionTree.lineage(database.catalog(), table), rights::maySeeTextsOf)
            || today
                .table(oid)
                .filter(it -> text.equals(PartitionConstraint.of(today, it)))
                .isPresent()
        ? database.derivedText(new Definition(table, Definition.Kind.CHECK, 0, text))
        : DatabaseView.HIDDEN;
  }
}
