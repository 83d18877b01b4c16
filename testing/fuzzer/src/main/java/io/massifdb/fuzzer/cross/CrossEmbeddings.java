package io.massifdb.fuzzer.cross;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cross.CrossDraft.Feature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Makes the column `x` a `vector` or a `halfvec` in some cases, and generates searches, arithmetic
/// and definitions on it. It draws from choices of its own, so the rest of a case stays the same.
///
/// Elements are small multiples of a half, so that both servers compute without rounding, in
/// whatever order they add. A search returns only what it sorts by, so ties do not matter.
final class CrossEmbeddings {
  static final String CREATE = "CREATE EXTENSION vector";

  private static final int LITERALS = 12;

  private final CrossDraft draft;
  private final Choices choices;
  private final boolean used;
  private final String type;

  /// @param available whether both servers have the extension
  CrossEmbeddings(CrossDraft draft, Choices choices, boolean available) {
    this.draft = draft;
    this.choices = choices;
    this.used = available && choices.percent(40);
    this.type = choices.any("vector", "vector", "halfvec");
  }

  /// The type of `x` and then its literals; empty in a case without embeddings.
  List<String> typeAndLiterals() {
    if (!used) {
      return List.of();
    }
    draft.once("vector", CREATE);
    List<String> all = new ArrayList<>(List.of(type + "(3)", "ARRAY[1, 0, 2]", "'[-0,1,1]'"));
    while (all.size() <= LITERALS) {
      all.add(literal());
    }
    return Collections.unmodifiableList(all);
  }

  /// Adds steps at times.
  ///
  /// @param mayReshape false while a subscriber would have to repeat a change of columns
  void maybeAdd(boolean mayReshape) {
    for (int i = used ? choices.below(3) : 0; i > 0; i--) {
      CrossTable table = choices.of(draft.tables);
      switch (choices.below(10)) {
        case 0, 1, 4 -> draft.add(definition(table, mayReshape));
        case 2, 3 -> draft.addAs(role(), change(table));
        default -> draft.addAs(role(), query(table));
      }
    }
  }

  private String role() {
    return choices.of(CrossDraft.ROLES);
  }

  /// The last element is positive, because the cosine of a zero vector is undefined.
  private String literal() {
    return "'[%d,%s,%d]'"
        .formatted(choices.between(-4, 4), choices.between(-4, 4) / 2.0, choices.between(1, 4));
  }

  private String operator() {
    return choices.any(" <-> ", " <=> ", " <#> ", " <+> ");
  }

  private String distance() {
    return "x" + operator() + literal();
  }

  private String filter() {
    return choices.any("", "", " AND k > 1", " AND flag", " AND id % 2 = 0", " AND x > '[0,0,0]'");
  }

  private String source(CrossTable table) {
    return table.views.isEmpty() || choices.percent(70) ? table.name : choices.of(table.views);
  }

  private String query(CrossTable table) {
    String from = " FROM " + source(table);
    String other = choices.of(draft.tables).name;
    String limit = " LIMIT " + choices.any(1, 2, 3, 50) + choices.any("", "", " OFFSET 1");
    return switch (choices.below(10)) {
      case 0 -> "SELECT id, " + distance() + from + " ORDER BY 2, 1" + limit;
      case 1 ->
          "SELECT x%s(SELECT x FROM %s WHERE x IS NOT NULL ORDER BY x DESC LIMIT 1)%s WHERE x IS NOT NULL ORDER BY 1%s"
              .formatted(operator(), other, from, limit);
      case 2 ->
          "SELECT a.id, b.d FROM %s a, LATERAL (SELECT x%sa.x AS d%s WHERE x IS NOT NULL ORDER BY 1%s) b WHERE a.x IS NOT NULL"
              .formatted(other, operator(), from, limit);
      case 3 -> "SELECT k, sum(x), avg(x), count(DISTINCT x)" + from + " GROUP BY k";
      case 4 ->
          "SELECT id, binary_quantize(x) <~> B'101', subvector(x || x, 2, 3), x::real[]%s WHERE %s < 2"
              .formatted(from, distance());
      default ->
          "SELECT %s%s WHERE x IS NOT NULL%s ORDER BY 1%s"
              .formatted(distance(), from, filter(), limit);
    };
  }

  private String change(CrossTable table) {
    String target = source(table);
    return switch (choices.below(5)) {
      case 0 -> "DELETE FROM %s WHERE x <-> %s < 2".formatted(target, literal());
      case 1 -> "UPDATE %s SET x = x || x WHERE id = %d".formatted(target, choices.between(1, 9));
      case 2 -> "UPDATE %s SET x = %s WHERE x IS NULL".formatted(target, literal());
      default -> "UPDATE %s SET x = x + %s WHERE true%s".formatted(target, literal(), filter());
    };
  }

  private String index(String name, CrossTable table) {
    boolean graph = choices.percent(60);
    String metric =
        graph ? choices.any("l2", "cosine", "ip", "l1") : choices.any("l2", "cosine", "ip");
    return "CREATE INDEX %s ON %s USING %s (x %s_%s_ops)%s%s"
        .formatted(
            name,
            table.name,
            graph ? "hnsw" : "ivfflat",
            type,
            metric,
            choices.any("", graph ? " WITH (m = 8)" : " WITH (lists = 2)"),
            choices.any("", "", "", " WHERE flag"));
  }

  /// Whether the statement makes an index from which PostgreSQL would answer approximately.
  /// MassifDB's answers are exact for tables as small as these.
  static boolean makesApproximateIndex(String sql) {
    return sql.contains(" USING hnsw ") || sql.contains(" USING ivfflat ");
  }

  private String definition(CrossTable table, boolean mayReshape) {
    String name = draft.newName("e");
    String alter = "ALTER TABLE " + table.name;
    List<String> options = new ArrayList<>();
    options.add("CREATE INDEX %s ON %s ((%s))".formatted(name, table.name, distance()));
    options.add(index(name, table));
    options.add(index(name, table));
    if (draft.has(Feature.POLICIES)) {
      options.add(
          "CREATE POLICY %s ON %s AS RESTRICTIVE USING (x IS NULL OR x <+> %s < 9)"
              .formatted(name, table.name, literal()));
    }
    if (mayReshape) {
      options.add(alter + " ADD CONSTRAINT " + name + " CHECK (x <-> " + literal() + " < 12)");
      options.add(alter + " ALTER x SET DEFAULT " + literal());
      options.add(alter + " ALTER x TYPE " + type + choices.any("(3)", "(3) USING x + x", "(2)"));
    }
    return choices.of(options);
  }
}
