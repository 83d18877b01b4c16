package io.massifdb.fuzzer.orm;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;

/// Generates the constants of one statement of `fuzz --orm`, and the filters, orders and limits
/// that are made of them. In a prepared statement some constants become parameters.
final class OrmValues {
  private final Choices choices;
  private final boolean prepared;
  private final List<String> types = new ArrayList<>();
  private final List<String> arguments = new ArrayList<>();

  OrmValues(Choices choices, boolean prepared) {
    this.choices = choices;
    this.prepared = prepared;
  }

  /// The statements that run the query, of which the last gives its answer.
  List<Tree> statements(Tree query) {
    if (arguments.isEmpty()) {
      return List.of(query);
    }
    return List.of(
        Tree.word("DEALLOCATE ALL"),
        Tree.node("", "PREPARE q (" + String.join(", ", types) + ") AS ", query),
        Tree.word("EXECUTE q (" + String.join(", ", arguments) + ")"));
  }

  /// A filter that leaves few rows, and that an index can serve.
  String selective(String alias) {
    String column = choices.any("id", "id", "ref", "ref", "ref", "ref", "alt");
    String name = alias + "." + column;
    int low = choices.between(1, OrmSchema.ACCOUNTS);
    return switch (choices.below(7)) {
      case 0, 1, 2 -> name + " = " + value(column);
      case 3 -> name + " IN (" + value(column) + ", " + value(column) + ", " + value(column) + ")";
      case 4 -> name + " = ANY (" + parameter("int[]", "'{%d,2,NULL,%1$d}'".formatted(low)) + ")";
      default -> alias + ".id BETWEEN " + low + " AND " + (low + choices.below(25));
    };
  }

  String filter(String alias) {
    String column = choices.of(OrmSchema.COLUMNS);
    String name = alias + "." + column;
    return switch (choices.below(16)) {
      case 0 -> selective(alias);
      case 2, 3 -> alias + ".kind = " + value("kind");
      case 4 -> alias + ".kind IN (" + value("kind") + ", " + value("kind") + ")";
      case 1, 5, 6, 7 -> name + comparison() + value(column);
      case 8 -> name + choices.any(" IS NULL", " IS NOT NULL", " IS NOT NULL");
      case 9, 13, 14 -> name + choices.any(" <> ", " IS DISTINCT FROM ") + value(column);
      case 10 -> alias + ".id % " + choices.any(2, 2, 3, 7, 90) + " = 1";
      case 11 -> "(" + filter(alias) + " OR " + filter(alias) + ")";
      case 12 -> {
        String optional = parameter("int", choices.any("NULL", "1", "17"));
        yield "(%s IS NULL OR %s.ref = %1$s)".formatted(optional, alias);
      }
      default -> keyset(alias, choices.any("at", "ref", "name"));
    };
  }

  /// The condition for the rows after a cursor, in one of its two spellings.
  String keyset(String alias, String column) {
    return choices
        .any(
            "(%1$s.%2$s, %1$s.id)%3$s(%4$s, %5$s)",
            "(%1$s.%2$s%3$s%4$s OR %1$s.%2$s = %4$s AND %1$s.id%3$s%5$s)")
        .formatted(alias, column, comparison(), value(column), value("id"));
  }

  String comparison() {
    return choices.any(" < ", " > ", " <= ", " >= ");
  }

  /// Gives each key a direction: mostly one for all, as an index can deliver it.
  String directed(List<String> keys) {
    String common = choices.any("", " DESC");
    boolean mixed = choices.percent(20);
    List<String> directed = new ArrayList<>();
    for (String key : keys) {
      directed.add(
          key
              + (mixed ? choices.any("", " DESC") : common)
              + (choices.percent(12) ? choices.any(" NULLS FIRST", " NULLS LAST") : ""));
    }
    return String.join(", ", directed);
  }

  /// A limit, an offset or both, for a query with an ORDER BY.
  Tree page() {
    String rows = choices.any("1", "1", "2", "3", "5", "10", "20", "20", "20", "65", "300");
    String skipped =
        choices.percent(12)
            ? choices.any("100", "1030")
            : choices.any("0", "1", "1", "2", "3", "20");
    return switch (choices.below(20)) {
      case 0 -> Tree.option(" LIMIT " + parameter("int", choices.any("0", "NULL", "1025")));
      case 1 -> Tree.option(" OFFSET " + skipped + " ROWS FETCH FIRST " + rows + " ROWS ONLY");
      case 2 -> Tree.option(" FETCH FIRST " + rows + " ROWS WITH TIES");
      case 3 -> Tree.option(" OFFSET " + skipped);
      case 4, 5, 6 ->
          Tree.node(
              "",
              Tree.option(" LIMIT " + parameter("int", rows)),
              Tree.option(" OFFSET " + parameter("int", skipped)));
      default -> Tree.option(" LIMIT " + parameter("int", rows));
    };
  }

  private String value(String column) {
    return switch (column) {
      case "id", "alt" -> number(choices.percent(60) ? OrmSchema.ACCOUNTS : OrmSchema.ITEMS);
      case "ref" -> number(choices.percent(15) ? 1 : OrmSchema.ACCOUNTS);
      case "kind" -> parameter("int", "" + choices.any(0, 1, 1, 2, 3, 4, 5, 6));
      case "at" ->
          parameter(
              "timestamptz",
              OrmSchema.time(
                  choices.percent(25)
                      ? choices.any(4, 300, 590)
                      : choices.below(OrmSchema.MINUTES)));
      case "name" -> parameter("text", "'n" + choices.below(400) + "'");
      default -> parameter("numeric", choices.between(-25, 100) + choices.any("", ".25", ".1"));
    };
  }

  private String number(int largest) {
    return parameter(choices.any("int", "bigint"), "" + choices.between(1, largest));
  }

  private String parameter(String type, String constant) {
    if (!prepared || choices.percent(25)) {
      return constant;
    }
    types.add(type);
    arguments.add(constant);
    return "$" + arguments.size();
  }
}
