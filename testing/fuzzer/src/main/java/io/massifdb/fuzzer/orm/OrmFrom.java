package io.massifdb.fuzzer.orm;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Generates the FROM and WHERE clauses of `fuzz --orm`: tables, views and sub-queries, joined and
/// filtered as applications do.
///
/// Whatever a [Reducer] may leave out of them, the facts in [Source] stay true. So a case that has
/// one right answer keeps having one while it is made small.
final class OrmFrom {
  private final Choices choices;
  private final OrmValues values;
  private int aliases;

  /// An item of a FROM clause.
  ///
  /// @param table its name if it is a table or a view, else empty
  /// @param unique whether its `id` determines its other columns
  /// @param owner the alias whose row determines this one's, as in a join to a key
  record Source(String alias, String table, boolean unique, @Nullable String owner) {
    String column(String name) {
      return alias + "." + name;
    }
  }

  /// @param clauses FROM and WHERE
  record Block(List<Source> sources, Tree clauses) {
    Source first() {
      return sources.getFirst();
    }

    /// The expressions that are equal in all rows that are equal in the keys.
    List<String> determinedBy(List<String> keys) {
      Set<String> columns = new LinkedHashSet<>(keys);
      Set<String> known = new LinkedHashSet<>();
      for (Source source : sources) {
        if ((source.unique() && keys.contains(source.column("id")))
            || (source.owner() != null && known.contains(source.owner()))) {
          known.add(source.alias());
          OrmSchema.COLUMNS.forEach(name -> columns.add(source.column(name)));
        }
      }
      return List.copyOf(columns);
    }
  }

  private record Relation(Tree sql, String table, boolean unique) {}

  OrmFrom(Choices choices, OrmValues values) {
    this.choices = choices;
    this.values = values;
  }

  Block block(int joins) {
    // Only a few outer rows make the costly kinds of joins and sub-queries affordable.
    boolean few = choices.percent(30);
    Relation root = relation(1);
    Source first = new Source(alias(), root.table(), root.unique(), null);
    List<Source> sources = new ArrayList<>(List.of(first));
    List<Tree> joined = new ArrayList<>();
    for (int i = 0; i < joins; i++) {
      joined.add(Tree.option(choices.percent(22) ? lateral(sources, few) : join(sources, few)));
    }
    List<Tree> conditions = new ArrayList<>();
    if (few) {
      conditions.add(Tree.word(values.selective(first.alias())));
    }
    for (int i = few ? choices.any(0, 0, 1) : choices.any(0, 0, 1, 1, 2); i > 0; i--) {
      String alias = (choices.percent(60) ? first : choices.of(sources)).alias();
      conditions.add(choices.percent(30) ? test(alias, few, 1) : Tree.word(values.filter(alias)));
    }
    Tree from = new Tree.Listed("", joined, 0);
    return new Block(
        sources, Tree.node("", " FROM ", root.sql(), " " + first.alias(), from, where(conditions)));
  }

  /// A condition with a sub-query on the row of the alias.
  Tree test(String outer, boolean few, int depth) {
    String inner = alias();
    Relation relation = choices.percent(85) ? stored() : relation(0);
    Tree from = Tree.node("", " FROM ", relation.sql(), " " + inner);
    Tree more =
        depth > 0 && choices.percent(15)
            ? Tree.option(" AND ", test(inner, false, depth - 1))
            : sometimesFilter(inner);
    Tree correlated = Tree.node("", from, " WHERE " + link(outer, inner, few), more);
    String left = outer + "." + choices.any("id", "ref", "alt");
    String right = inner + "." + choices.any("id", "ref", "alt");
    Tree list =
        choices.percent(50)
            ? Tree.node("", "SELECT " + right, from, " WHERE " + values.selective(inner))
            : Tree.node("", "SELECT " + right, from, orderedPage(inner, right, relation));
    boolean cheap = few || !relation.table().isEmpty();
    if (choices.percent(4)) {
      String pairs =
          "(%s, %s.kind) NOT IN (SELECT %s, %s.kind".formatted(left, outer, right, inner);
      return Tree.node("", pairs, from, " WHERE " + values.selective(inner), ")");
    }
    return switch (choices.below(cheap ? 11 : 8)) {
      case 0, 1, 2 -> Tree.node("", "EXISTS (SELECT 1", correlated, ")");
      case 3 -> Tree.node("", "NOT EXISTS (SELECT 1", correlated, ")");
      case 4, 5 -> Tree.node("", left + choices.any(" IN (", " IN (", " NOT IN ("), list, ")");
      case 6 -> Tree.node("", left + " = ANY (ARRAY(", list, "))");
      case 7 -> Tree.node("", left + " IN (SELECT " + right, from, " WHERE true", more, ")");
      case 8 -> Tree.node("", "(SELECT count(*)", correlated, ")" + choices.any(" > 1", " = 0"));
      case 9 -> Tree.node("", outer + ".at >= (SELECT max(" + inner + ".at)", correlated, ")");
      default ->
          Tree.node("", "(" + values.filter(outer) + " OR EXISTS (SELECT 1", correlated, "))");
    };
  }

  /// A sub-query with one value, which depends on the row of the alias alone.
  Tree scalar(String outer) {
    String inner = alias();
    Relation relation = stored();
    Tree rest =
        Tree.node(
            "",
            " FROM ",
            relation.sql(),
            " " + inner + " WHERE " + link(outer, inner, false),
            sometimesFilter(inner));
    String column = inner + "." + choices.of(OrmSchema.COLUMNS);
    String order = " ORDER BY " + values.directed(keys(inner, column, relation));
    return switch (choices.below(6)) {
      case 0 -> Tree.node("", "(SELECT count(*)", rest, ")");
      case 1 -> Tree.node("", "(SELECT " + choices.any("min(", "max(") + column + ")", rest, ")");
      case 2 -> Tree.node("", "EXISTS (SELECT 1", rest, ")");
      case 3 -> Tree.node("", "ARRAY(SELECT " + column, rest, order + " LIMIT 3)");
      default ->
          Tree.node(
              "",
              "(SELECT " + column,
              rest,
              order + choices.any(" LIMIT 1)", " LIMIT 1 OFFSET 1)"));
    };
  }

  /// The columns of a typical ORDER BY, without the one that breaks its ties.
  List<String> leadingKeys(String alias) {
    String names =
        choices.any(
            "id",
            "id",
            "at",
            "at",
            "at",
            "ref",
            "ref at",
            "kind at",
            "alt",
            "name",
            "amount",
            "at name",
            "kind",
            "ref kind");
    return new ArrayList<>(List.of(names.split(" ")).stream().map(it -> alias + "." + it).toList());
  }

  private Tree join(List<Source> sources, boolean few) {
    Source outer = choices.percent(60) ? sources.getFirst() : choices.of(sources);
    String inner = alias();
    Relation relation = relation(choices.percent(50) ? 1 : 0);
    String kind =
        choices.percent(8)
            ? choices.any(" RIGHT JOIN ", " FULL JOIN ")
            : choices.any(" JOIN ", " LEFT JOIN ");
    boolean keepsInner = kind.contains("RIGHT") || kind.contains("FULL");
    // Several joins to many rows would multiply them.
    boolean toKey = choices.percent(sources.size() > 1 && !few ? 75 : 35);
    String on =
        toKey
            ? inner + ".id = " + outer.column(choices.any("ref", "alt", "id"))
            : link(outer.alias(), inner, few && !keepsInner);
    boolean owned = toKey && relation.unique() && !keepsInner;
    sources.add(
        new Source(inner, relation.table(), relation.unique(), owned ? outer.alias() : null));
    Tree more =
        !keepsInner && choices.percent(10)
            ? Tree.option(" AND ", test(choices.any(inner, outer.alias()), false, 0))
            : sometimesFilter(choices.percent(80) ? inner : outer.alias());
    return Tree.node("", kind, relation.sql(), " " + inner + " ON " + on, more);
  }

  private Tree lateral(List<Source> sources, boolean few) {
    Source outer = choices.of(sources);
    String inner = alias();
    Relation relation = stored();
    Tree rest =
        Tree.node(
            "",
            " FROM ",
            relation.sql(),
            " " + inner + " WHERE " + link(outer.alias(), inner, few),
            sometimesFilter(choices.percent(80) ? inner : outer.alias()));
    Source source;
    Tree query;
    if (choices.percent(30)) {
      source = new Source(alias(), "", false, outer.alias());
      query = Tree.node("", "SELECT max(" + inner + ".id) AS id, " + aggregates(inner), rest);
    } else {
      boolean single = choices.percent(35);
      source = new Source(alias(), "", relation.unique(), single ? outer.alias() : null);
      Tree page = single ? Tree.word(" LIMIT 1") : values.page();
      query = Tree.node("", "SELECT *", rest, totalOrder(inner, relation), page);
    }
    sources.add(source);
    String kind = choices.any(" JOIN LATERAL (", " LEFT JOIN LATERAL (");
    return Tree.node(
        "", kind, query, ") " + source.alias() + " ON true", sometimesFilter(source.alias()));
  }

  /// A condition that leads from an outer row to inner ones.
  private String link(String outer, String inner, boolean few) {
    String form =
        few && choices.percent(55)
            ? choices.any(
                "I.ref = O.ref",
                "I.at BETWEEN O.at AND O.at + interval '2 minutes'",
                "I.id > O.id AND I.id <= O.id + 3",
                "I.id < O.ref AND I.id >= O.ref - 2.5",
                "I.ref = O.ref AND I.at < O.at",
                "(I.ref = O.id OR I.alt = O.id)",
                "(I.id = O.ref OR I.ref = O.ref AND I.kind = 1)",
                "I.id IN (O.ref, O.alt, O.id)",
                "I.ref = ANY (ARRAY[O.id, O.ref])",
                "I.id = O.amount",
                "I.alt IS NOT DISTINCT FROM O.alt",
                "lower(I.name) = O.name",
                "I.ref = O.ref AND (I.at, I.id) > (O.at, O.id)")
            : choices.any(
                "I.ref = O.id",
                "I.ref = O.id",
                "I.ref = O.id",
                "I.alt = O.id",
                "I.alt = O.id",
                "I.id = O.ref",
                "I.id = O.alt",
                "I.alt = O.alt",
                "I.id = O.id + 1",
                "I.ref = O.id AND I.kind = O.kind",
                "I.ref = O.id AND I.at >= O.at");
    return form.replace("I.", inner + ".").replace("O.", outer + ".");
  }

  private Relation stored() {
    String name =
        choices.any(
            "account",
            "account",
            "item",
            "item",
            "item",
            "note",
            "note",
            "note",
            "log",
            "log",
            "log",
            "inbox",
            "inbox",
            "activity",
            "activity",
            "summary",
            "label");
    return new Relation(Tree.word(name), name, !name.equals("activity"));
  }

  /// A table, a view, or a sub-query with the same columns.
  private Relation relation(int depth) {
    if (choices.percent(depth > 0 ? 70 : 85)) {
      return stored();
    }
    Relation base = depth > 0 ? relation(depth - 1) : stored();
    String a = alias();
    Tree from = Tree.node("", " FROM ", base.sql(), " " + a + " WHERE true", sometimesFilter(a));
    String key = a + "." + choices.any("ref", "alt");
    return switch (choices.below(9)) {
      case 0 -> derived(base.unique(), "SELECT *", from);
      case 1, 2 -> derived(base.unique(), "SELECT *", from, totalOrder(a, base), values.page());
      case 3 -> {
        // A group of NULLs would look like the row that an outer join adds.
        boolean unique = choices.percent(60);
        String rest = (unique ? " AND " + key + " IS NOT NULL" : "") + " GROUP BY " + key;
        yield derived(unique, "SELECT " + key + " AS id, " + aggregates(a), from, rest);
      }
      case 4 -> {
        String union = choices.any(" UNION ALL", " UNION ALL", " UNION ALL", " UNION");
        String second =
            choices.any(
                "*", "id, ref, alt, 9, at, name, amount", "id, kind, alt, ref, at, name, amount");
        yield derived(
            false, "SELECT *", from, union + " SELECT " + second + " FROM ", stored().sql());
      }
      case 5 -> {
        String order = " ORDER BY " + values.directed(totalKeys(a, base, key));
        yield derived(base.unique(), "SELECT DISTINCT ON (" + key + ") *", from, order);
      }
      case 6 -> {
        String window =
            "(%s OVER (%s%s))::int AS kind"
                .formatted(
                    choices.any("row_number()", "rank()", "count(*)"),
                    choices.percent(75) ? "PARTITION BY " + a + ".ref" : "",
                    totalOrder(a, base));
        yield derived(base.unique(), "SELECT id, ref, alt, " + window + ", at, name, amount", from);
      }
      case 7 -> {
        String other = alias();
        String columns = "A.id, B.ref, A.alt, B.kind, A.at, B.name, A.amount";
        yield derived(
            base.unique(),
            "SELECT " + columns.replace("A.", a + ".").replace("B.", other + ".") + " FROM ",
            base.sql(),
            " %s %s %s %s ON %4$s.id = %1$s.%s"
                .formatted(
                    a,
                    choices.any("JOIN", "LEFT JOIN"),
                    choices.any("account", "item", "log"),
                    other,
                    choices.any("ref", "alt")));
      }
      default ->
          // An outer join must turn these into NULL, although they never are by themselves.
          derived(
              base.unique(),
              "SELECT id, coalesce(ref, 2) AS ref, alt, 1 AS kind, at, name, -amount AS amount",
              from);
    };
  }

  private static Relation derived(boolean unique, Object... parts) {
    return new Relation(Tree.node("", "(", Tree.node("", parts), ")"), "", unique);
  }

  /// The columns after `id` of a grouped sub-query.
  private static String aggregates(String alias) {
    return ("min(A.ref) AS ref, max(A.alt) AS alt, count(*)::int AS kind, max(A.at) AS at,"
            + " min(A.name) AS name, sum(A.amount) AS amount")
        .replace("A.", alias + ".");
  }

  private Tree orderedPage(String alias, String column, Relation relation) {
    return Tree.node(
        "", " ORDER BY " + values.directed(keys(alias, column, relation)), values.page());
  }

  /// An order in which rows that tie are equal in the column.
  private List<String> keys(String alias, String column, Relation relation) {
    if (choices.percent(40)) {
      return List.of(column);
    }
    Set<String> keys = new LinkedHashSet<>(leadingKeys(alias));
    keys.add(relation.unique() ? alias + ".id" : column);
    return List.copyOf(keys);
  }

  private String totalOrder(String alias, Relation relation) {
    return " ORDER BY " + values.directed(totalKeys(alias, relation));
  }

  /// An order in which rows that tie are equal in all columns.
  private List<String> totalKeys(String alias, Relation relation, String... first) {
    Set<String> keys = new LinkedHashSet<>(List.of(first));
    keys.addAll(leadingKeys(alias));
    (relation.unique() ? List.of("id") : OrmSchema.COLUMNS)
        .forEach(name -> keys.add(alias + "." + name));
    return List.copyOf(keys);
  }

  private Tree sometimesFilter(String alias) {
    return choices.percent(25) ? Tree.option(" AND " + values.filter(alias)) : Tree.word("");
  }

  private static Tree where(List<Tree> conditions) {
    return conditions.isEmpty()
        ? Tree.word("")
        : Tree.option(" WHERE ", Tree.list(" AND ", conditions));
  }

  private String alias() {
    return "t" + aliases++;
  }
}
