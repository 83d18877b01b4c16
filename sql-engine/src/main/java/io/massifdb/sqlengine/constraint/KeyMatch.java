package io.massifdb.sqlengine.constraint;

import io.massifdb.ddl.Names;
import io.massifdb.execution.write.KeyEvents;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The SQL that matches the rows of {@code child_row} with the keys of some events. A few keys are
 * parameters, so the plan is cached. Many are joined from their spool, so one statement serves any
 * number and reads a table without an index once.
 */
public final class KeyMatch {
  /// The statements run as a table's owner, so the caller's search path must not choose the
  /// operator.
  static final String EQUALS = " OPERATOR(pg_catalog.=) ";

  private final KeyEvents keys;
  private final List<@Nullable SqlType> parameterTypes = new ArrayList<>();
  private final List<@Nullable Object> parameters = new ArrayList<>();
  private @Nullable String source;
  private String condition = "";

  private KeyMatch(KeyEvents keys) {
    this.keys = keys;
  }

  /** Matches each row at most once. {@code columns} are those of the foreign key, quoted. */
  static KeyMatch ofOldKeys(KeyEvents keys, List<String> columns) {
    KeyMatch match = new KeyMatch(keys);
    List<@Nullable Object[]> few = keys.few();
    if (few == null) {
      String old = String.join(", ", names(columns.size()));
      match.join("(SELECT DISTINCT " + old + " FROM " + storedName() + ") AS changed", columns);
    } else {
      match.list(few, columns);
    }
    return match;
  }

  /** Also gives the statement the values of each event, as {@link #column}. */
  static KeyMatch joining(KeyEvents keys, List<String> columns) {
    KeyMatch match = new KeyMatch(keys);
    List<@Nullable Object[]> few = keys.few();
    match.join(few == null ? storedName() + " AS changed" : match.values(few), columns);
    return match;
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

  private void join(String rows, List<String> columns) {
    source = rows;
    condition =
        IntStream.range(0, columns.size())
            .mapToObj(i -> "child_row." + columns.get(i) + EQUALS + column(i))
            .collect(Collectors.joining(" AND "));
  }

  private String values(List<@Nullable Object[]> rows) {
    List<String> texts = new ArrayList<>();
    for (@Nullable Object[] row : rows) {
      List<String> values = new ArrayList<>();
      for (int i = 0; i < row.length; i++) {
        values.add(parameter(row, i));
      }
      texts.add("(" + String.join(", ", values) + ")");
    }
    return "(VALUES %s) AS changed (%s)"
        .formatted(String.join(", ", texts), String.join(", ", names(keys.types().size())));
  }

  private void list(List<@Nullable Object[]> rows, List<String> columns) {
    boolean single = columns.size() == 1;
    List<String> all = new ArrayList<>();
    // Filled up to a power of two, so that few texts are planned.
    int count = Integer.highestOneBit(rows.size() * 2 - 1);
    for (int at = 0; at < count; at++) {
      @Nullable Object[] row = rows.get(Math.min(at, rows.size() - 1));
      List<String> parts = new ArrayList<>();
      for (int i = 0; i < columns.size(); i++) {
        parts.add((single ? "" : "child_row." + columns.get(i) + EQUALS) + parameter(row, i));
      }
      all.add(single ? parts.getFirst() : "(" + String.join(" AND ", parts) + ")");
    }
    condition =
        single
            ? "child_row." + columns.getFirst() + " IN (" + String.join(", ", all) + ")"
            : String.join(" OR ", all);
  }

  private String parameter(@Nullable Object[] row, int column) {
    parameterTypes.add(keys.types().get(column).withoutModifiers());
    parameters.add(row[column]);
    return "$" + parameters.size();
  }

  /** The end of a statement: the joined keys, if any, after {@code joiner}, and WHERE. */
  String clauses(String joiner) {
    return (source == null ? "" : joiner + source) + " WHERE (" + condition + ")";
  }

  public KeyEvents keys() {
    return keys;
  }

  /** The table that the SQL reads the keys from; null when they are parameters. */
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
