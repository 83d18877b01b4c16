package io.massifdb.sqlengine.execution;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.KeyComparison;
import io.massifdb.ddl.Names;
import io.massifdb.execution.reference.KeyEvents;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Builds the SQL that matches rows of `child_row` against the keys of some events. A few keys are
/// passed as parameters, so the plan is cached. Many keys are joined from their spool, so one
/// statement handles any number and scans an unindexed table only once.
public final class KeyMatch {
  /// A column of `child_row` that must equal a value of the events, or overlap it.
  ///
  /// @param column the quoted column name
  /// @param place the index of the value in an event
  /// @param operand wraps the SQL of either side for the comparison
  /// @param prunes whether the column is in the table's partition key
  record Part(
      String column, int place, UnaryOperator<String> operand, boolean prunes, String operator) {
    Part(String column, int place, UnaryOperator<String> operand) {
      this(column, place, operand, false, KeyComparison.EQUALS);
    }

    /// Matches the periods that overlap the event's.
    Part overlapping() {
      return new Part(column, place, operand, false, KeyComparison.OVERLAPS);
    }

    String own() {
      return operand.apply("child_row." + column);
    }

    String matching(String value) {
      return own() + operator + operand.apply(value);
    }
  }

  /// With more values than this in a partition key, most partitions would be read anyway.
  private static final int PRUNING_VALUES_MAX = 64;

  private final KeyEvents keys;
  private final List<@Nullable SqlType> parameterTypes = new ArrayList<>();
  private final List<@Nullable Object> parameters = new ArrayList<>();
  private @Nullable String source;
  private String condition = "";

  private KeyMatch(KeyEvents keys) {
    this.keys = keys;
  }

  /// Matches each row at most once.
  static KeyMatch ofOldKeys(KeyEvents keys, List<Part> columns) {
    KeyMatch match = new KeyMatch(keys);
    List<@Nullable Object[]> few = keys.few();
    if (few == null) {
      String old = String.join(", ", Each.map(columns, it -> "key" + it.place()));
      match.join("(SELECT DISTINCT " + old + " FROM " + storedName() + ") AS changed", columns);
    } else {
      match.list(few, columns);
    }
    return match;
  }

  /// Also exposes the values of each event to the statement, under the names from [#column].
  static KeyMatch joining(KeyEvents keys, List<Part> columns) {
    KeyMatch match = new KeyMatch(keys);
    List<@Nullable Object[]> few = keys.few();
    match.join(few == null ? storedName() + " AS changed" : match.values(few), columns);
    List<Part> equal = Each.filter(columns, it -> it.operator().equals(KeyComparison.EQUALS));
    if (few != null && !equal.isEmpty() && !equal.getLast().prunes()) {
      // The scan of a child without an index then has a filter, and conflicts with fewer writers.
      match.addValuesOf(equal.getLast());
    }
    return match;
  }

  /// Presents the events themselves as `child_row`, with these column names.
  static KeyMatch asRows(KeyEvents keys, List<String> columns) {
    KeyMatch match = new KeyMatch(keys);
    List<@Nullable Object[]> few = keys.few();
    match.source =
        "(SELECT * FROM %s) AS child_row (%s)"
            .formatted(
                few == null ? storedName() : match.values(padded(few)), String.join(", ", columns));
    match.condition = "true";
    return match;
  }

  /// Whether the columns still have the types of the events. If not, ALTER COLUMN TYPE has
  /// rewritten and validated the rows since.
  static boolean fits(KeyEvents keys, TableDescriptor table, List<Integer> columnIds) {
    return IntStream.range(0, columnIds.size())
        .allMatch(i ->
            KeyComparison.areAlike(keys.types().get(i), table.column(columnIds.get(i)).type()));
  }

  static String column(int index) {
    return "changed.key" + index;
  }

  private static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "key" + i).toList();
  }

  private static String storedName() {
    return Names.quoted(StoredRows.SCHEMA) + ".changed_keys";
  }

  private void join(String rows, List<Part> columns) {
    source = rows;
    condition =
        columns.stream()
            .map(it -> it.matching(column(it.place())))
            .collect(Collectors.joining(" AND "));
    addPruning(columns);
  }

  /// Names the values of the partition key once more, in the one form that the planner carries to
  /// both sides of a join. The statement then reads and locks only the partitions of its keys.
  private void addPruning(List<Part> columns) {
    Each.filter(columns, Part::prunes).forEach(this::addValuesOf);
  }

  private void addValuesOf(Part part) {
    Set<@Nullable Object> values = new LinkedHashSet<>();
    keys.forEach(rows -> {
      for (int i = 0; i < rows.size() && values.size() <= PRUNING_VALUES_MAX; i++) {
        values.add(rows.get(i, part.place()));
      }
    });
    if (!values.isEmpty() && values.size() <= PRUNING_VALUES_MAX) {
      List<String> operands = new ArrayList<>();
      for (Object value : padded(new ArrayList<>(values))) {
        operands.add(part.operand().apply(parameter(value, part.place())));
      }
      condition =
          "(%s) AND %s IN (%s)".formatted(condition, part.own(), String.join(", ", operands));
    }
  }

  /// Pads a list to a power of two, so that few distinct statements are planned.
  private static <T extends @Nullable Object> List<T> padded(List<T> items) {
    List<T> all = new ArrayList<>(items);
    while (Integer.bitCount(all.size()) > 1) {
      all.add(items.getLast());
    }
    return all;
  }

  private String values(List<@Nullable Object[]> rows) {
    List<String> texts = new ArrayList<>();
    for (@Nullable Object[] row : rows) {
      List<String> values = new ArrayList<>();
      for (int i = 0; i < row.length; i++) {
        values.add(parameter(row[i], i));
      }
      texts.add("(" + String.join(", ", values) + ")");
    }
    return "(VALUES %s) AS changed (%s)"
        .formatted(String.join(", ", texts), String.join(", ", names(keys.types().size())));
  }

  private void list(List<@Nullable Object[]> rows, List<Part> columns) {
    boolean single = columns.size() == 1;
    List<String> all = new ArrayList<>();
    for (@Nullable Object[] row : padded(rows)) {
      List<String> parts = new ArrayList<>();
      for (Part part : columns) {
        String value = parameter(row[part.place()], part.place());
        parts.add(single ? part.operand().apply(value) : part.matching(value));
      }
      all.add(single ? parts.getFirst() : "(" + String.join(" AND ", parts) + ")");
    }
    condition =
        single
            ? columns.getFirst().own() + " IN (" + String.join(", ", all) + ")"
            : String.join(" OR ", all);
    if (!single && rows.size() > 1) {
      addPruning(columns);
    }
  }

  private String parameter(@Nullable Object value, int column) {
    parameterTypes.add(keys.types().get(column).withoutModifiers());
    parameters.add(value);
    return "$" + parameters.size();
  }

  /// Returns the tail of a statement: `joiner` and the key source, if the keys are joined, then
  /// WHERE.
  String clauses(String joiner) {
    return (source == null ? "" : joiner + source) + " WHERE (" + condition + ")";
  }

  public KeyEvents keys() {
    return keys;
  }

  /// The table that the SQL reads the keys from; null when they are parameters.
  public @Nullable StoredRows stored() {
    return keys.few() == null
        ? new StoredRows("changed_keys", names(keys.types().size()), keys.types())
        : null;
  }

  public List<@Nullable SqlType> parameterTypes() {
    return parameterTypes;
  }

  public List<@Nullable Object> parameters() {
    return parameters;
  }
}
