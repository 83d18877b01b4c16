package io.massifdb.fuzzer.query;

import static io.massifdb.fuzzer.cases.Tree.sql;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// IN lists whose columns and constants have types that compare by different rules, in a query or
/// in a view.
final class MixedComparisonForm {
  /// @param types those of the columns `a`, `b` and `c`
  /// @param values texts that some of the types take as equal
  private record Family(List<String> types, List<String> values, String collation) {}

  private static final List<Family> FAMILIES =
      List.of(
          new Family(
              List.of("char(4)", "varchar(4)", "text"),
              List.of("ab", "ab ", "ab  ", "AB"),
              " COLLATE \"en-x-icu\""),
          new Family(List.of("int", "real", "numeric"), List.of("16777216", "16777217", "1"), ""),
          new Family(
              List.of("date", "timestamp", "timestamptz"),
              List.of("2026-01-01", "2026-01-01 12:00", "2026-01-02"),
              ""));

  private final Choices choices;
  private final Family family;

  MixedComparisonForm(Choices choices) {
    this.choices = choices;
    this.family = choices.of(FAMILIES);
  }

  List<Tree> statements() {
    List<Tree> statements = new ArrayList<>();
    statements.add(
        sql("CREATE TABLE mixed (id serial, a %s, b %s, c %s)".formatted(family.types.toArray())));
    String rows = list(8, () -> "(" + list(3, this::constant) + ")");
    statements.add(sql("INSERT INTO mixed (a, b, c) VALUES " + rows));
    String test =
        item() + choices.any(" IN (", " NOT IN (") + list(choices.between(1, 4), this::item) + ")";
    String query =
        choices.any("SELECT id, %s AS found FROM mixed", "SELECT id FROM mixed WHERE %s");
    if (choices.percent(30)) {
      statements.add(sql("CREATE VIEW compared AS " + query.formatted(test)));
      statements.add(sql("SELECT * FROM compared"));
    } else {
      statements.add(sql(query.formatted(test)));
    }
    return statements;
  }

  private String item() {
    return switch (choices.below(6)) {
      case 0 -> constant();
      case 1 -> constant() + choices.any("::" + choices.of(family.types), family.collation);
      default -> choices.any("a", "b", "c");
    };
  }

  private String constant() {
    return choices.percent(10) ? "NULL" : "'" + choices.of(family.values) + "'";
  }

  private static String list(int count, Supplier<String> item) {
    return Stream.generate(item).limit(count).collect(Collectors.joining(", "));
  }
}
