package io.massifdb.systemcatalog.statistics;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.state.StatisticsPort;
import io.massifdb.systemcatalog.state.StatisticsPort.ColumnSummary;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `pg_restore_relation_stats`, `pg_restore_attribute_stats` and the two functions that clear what
/// they set. The planner takes what ANALYZE would have found. As with ANALYZE, a rollback does not
/// undo that.
public final class StatisticsImport {
  private static final Set<String> FUNCTIONS =
      Set.of(
          "pg_restore_relation_stats",
          "pg_restore_attribute_stats",
          "pg_clear_relation_stats",
          "pg_clear_attribute_stats");
  private static final Set<String> OF_RELATION =
      Set.of("relpages", "reltuples", "relallvisible", "relallfrozen");
  private static final Set<String> OF_COLUMN =
      Set.of(
          "null_frac",
          "avg_width",
          "n_distinct",
          "most_common_vals",
          "most_common_freqs",
          "histogram_bounds",
          "correlation",
          "most_common_elems",
          "most_common_elem_freqs",
          "elem_count_histogram",
          "range_length_histogram",
          "range_empty_frac",
          "range_bounds_histogram");
  private static final String VOID = "";

  private final StatisticsArguments arguments;
  private final DatabaseView database;
  private final StatisticsPort statistics;
  private final RelationView relation;
  private final TableDescriptor table;

  private StatisticsImport(StatisticsArguments arguments, DatabaseView database) {
    this.arguments = arguments;
    this.database = database;
    this.statistics = database.state().statistics();
    this.relation =
        relation(
            (String) arguments.require("schemaname", SqlType.TEXT),
            (String) arguments.require("relname", SqlType.TEXT),
            database);
    if (!(relation.descriptor() instanceof TableDescriptor stored)
        || relation.kind() == RelationView.Kind.VIEW) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot modify statistics for relation \"" + relation.name() + "\"");
    }
    this.table = stored;
    statistics.requireMaintainer(table);
  }

  public static boolean includes(String function) {
    return FUNCTIONS.contains(function);
  }

  public static Object call(
      String function, List<@Nullable Object> arguments, DatabaseView database) {
    StatisticsImport call =
        new StatisticsImport(new StatisticsArguments(arguments, database.state()), database);
    return switch (function) {
      case "pg_restore_relation_stats" -> call.restoreRelation();
      case "pg_restore_attribute_stats" -> call.restoreColumn();
      case "pg_clear_relation_stats" -> call.clearRelation();
      default -> call.clearColumn();
    };
  }

  private static RelationView relation(String given, String name, DatabaseView database) {
    String schema = CatalogNames.schema(given, database.order().path());
    if (database.schema(schema).isEmpty()) {
      throw new SqlException(
          SqlState.INVALID_SCHEMA_NAME, "schema \"" + schema + "\" does not exist");
    }
    database
        .catalog()
        .schema(database.id(), schema)
        .ifPresent(it -> database.order().requireUsage(it, database.context().rights()));
    return database
        .relation(schema, name)
        .orElseThrow(() ->
            new SqlException(
                SqlState.UNDEFINED_TABLE,
                "relation \"" + schema + "." + name + "\" does not exist"));
  }

  /// The planner derives the figures of an index and of a partitioned table from those of tables.
  private boolean hasOwnStatistics() {
    return relation.index() == null && !table.isPartitioned();
  }

  private boolean restoreRelation() {
    if (hasOwnStatistics()) {
      double rows = arguments.real("reltuples", -1, Float.MAX_VALUE, Double.NaN);
      if (!Double.isNaN(rows)) {
        statistics.setRows(table, rows);
      }
    }
    return arguments.finish(OF_RELATION);
  }

  private String clearRelation() {
    if (hasOwnStatistics()) {
      statistics.setRows(table, -1);
    }
    return VOID;
  }

  private boolean restoreColumn() {
    ColumnDescriptor column = column();
    if (column != null) {
      long rows = database.state().estimatedRows(table.id());
      if (rows < 0) {
        // The figures of a column mean nothing without the table's.
        arguments.reject("relname");
        return false;
      }
      statistics.setColumn(table, column.id(), summary(column, rows));
    }
    return arguments.finish(OF_COLUMN);
  }

  private String clearColumn() {
    ColumnDescriptor column = column();
    if (column != null && database.state().estimatedRows(table.id()) >= 0) {
      statistics.setColumn(table, column.id(), null);
    }
    return VOID;
  }

  /// Returns null if the column exists, but the planner keeps no such statistics of it.
  private @Nullable ColumnDescriptor column() {
    Object name = arguments.take("attname", SqlType.TEXT);
    Object number = arguments.take("attnum", SqlType.INT2);
    if ((name == null) == (number == null)) {
      throw SqlException.invalidParameter(
          name == null
              ? "must specify either \"attname\" or \"attnum\""
              : "cannot specify both \"attname\" and \"attnum\"");
    }
    RelationView.Attribute attribute =
        relation.attributes().stream()
            .filter(it -> it.name().equals(name) || Long.valueOf(it.number()).equals(number))
            .findFirst()
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_COLUMN,
                    "column %s of relation \"%s\" does not exist"
                        .formatted(name == null ? number : "\"" + name + "\"", relation.name())));
    boolean inherited = (Boolean) arguments.require("inherited", SqlType.BOOLEAN);
    return inherited || !hasOwnStatistics() ? null : table.column(attribute.name()).orElseThrow();
  }

  /// What the call does not give stays as it was.
  private ColumnSummary summary(ColumnDescriptor column, long rows) {
    ColumnSummary old =
        statistics.columns(table).stream()
            .filter(it -> it.column().id() == column.id())
            .findFirst()
            .orElseGet(() -> new ColumnSummary(column, 0, 0, 0, List.of(), List.of(), List.of()));
    double distinct = arguments.real("n_distinct", -1, Float.MAX_VALUE, old.distinct());
    List<Object> common = values("most_common_vals", column.type());
    List<Double> frequencies = frequencies();
    boolean paired = common != null && frequencies != null && common.size() == frequencies.size();
    if (!paired && (common != null || frequencies != null)) {
      arguments.reject(common == null ? "most_common_freqs" : "most_common_vals");
    }
    return new ColumnSummary(
        column,
        arguments.real("null_frac", 0, 1, old.nullFraction()),
        distinct < 0 ? -distinct * rows : distinct,
        arguments.real("correlation", -1, 1, old.correlation()),
        paired ? Objects.requireNonNull(common) : old.common(),
        paired ? Objects.requireNonNull(frequencies) : old.frequencies(),
        Objects.requireNonNullElse(values("histogram_bounds", column.type()), old.bounds()));
  }

  private @Nullable List<Double> frequencies() {
    if (!(arguments.take("most_common_freqs", SqlType.array(SqlType.FLOAT4))
        instanceof ArrayValue array)) {
      return null;
    }
    if (!array.values().stream()
        .allMatch(it -> it instanceof Double share && share >= 0 && share <= 1)) {
      arguments.reject("most_common_freqs");
      return null;
    }
    return array.values().stream().map(Double.class::cast).toList();
  }

  /// Reads an array of values of the column's type from its text.
  private @Nullable List<Object> values(String name, SqlType type) {
    if (!(arguments.take(name, SqlType.TEXT) instanceof String text)) {
      return null;
    }
    try {
      ArrayValue texts =
          (ArrayValue)
              TextParser.parse(text, SqlType.array(SqlType.TEXT), database.state().values());
      if (texts.values().stream().allMatch(Objects::nonNull)) {
        return texts.values().stream()
            .map(it -> TextParser.parse(String.valueOf(it), type, database.state().values()))
            .toList();
      }
    } catch (SqlException e) {
      if (!e.state().code().matches("(22|0A)...")) {
        throw e;
      }
    }
    arguments.reject(name);
    return null;
  }
}
