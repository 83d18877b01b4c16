package io.massifdb.fuzzer.orm;

import io.massifdb.fuzzer.cases.Case;
import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import io.massifdb.fuzzer.orm.OrmFrom.Block;
import io.massifdb.fuzzer.orm.OrmFrom.Source;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Generates one case of `fuzz --orm`: a query of the kinds that ORMs write, on an [OrmSchema].
///
/// Orders have ties, but each query has one right answer, because it shows only what its sort keys
/// determine. So the answers can be compared row by row, also under a LIMIT.
final class OrmGenerator {
  private final Choices choices;
  private final OrmSchema schema;
  private final OrmValues values;
  private final OrmFrom from;

  /// @param shape what kind of query it is, for the report
  record Generated(String shape, Case tested) {}

  OrmGenerator(Choices choices, OrmSchema schema) {
    this.choices = choices;
    this.schema = schema;
    this.values = new OrmValues(choices, choices.percent(12));
    this.from = new OrmFrom(choices, values);
  }

  Generated generate() {
    if (choices.percent(4)) {
      return generated("change", change(), false);
    }
    int joins = choices.any(0, 0, 0, 1, 1, 1, 1, 2, 2, 3);
    Block block = from.block(joins);
    return switch (choices.below(20)) {
      case 0, 1, 2 -> generated("grouping", grouping(block), true);
      case 3 -> generated("DISTINCT", distinct(block), true);
      case 4 -> generated("DISTINCT ON", distinctOn(block), true);
      case 5, 6 -> generated("window", window(block), true);
      case 7, 8 -> generated("set operation", setOperation(block), true);
      case 9 -> generated("aggregate", aggregate(block), true);
      case 10 -> generated("rows", select("", someColumns(block), block.clauses()), false);
      default -> generated(joins == 0 ? "page" : "page of a join", page(block), true);
    };
  }

  private Generated generated(String shape, Tree query, boolean ordered) {
    List<Tree> statements = new ArrayList<>();
    if (choices.percent(5)) {
      // Reads must merge these uncommitted writes into their order.
      String table = choices.of(OrmSchema.LARGE_TABLES);
      String change =
          choices.any(
              "DELETE FROM %s WHERE id < 12 OR id %% 97 = 0",
              "UPDATE %s SET at = at + interval '400 minutes', name = NULL WHERE id %% 97 = 1",
              "INSERT INTO %1$s SELECT id + 5000, ref, alt, kind, at, name, amount FROM %1$s WHERE"
                  + " id < 9");
      statements.add(Tree.word(change.formatted(table)));
    }
    statements.addAll(values.statements(query));
    // The list cannot be shortened, because its last statement must stay the query.
    Tree.Listed list = new Tree.Listed(";\n", statements, statements.size());
    return new Generated(shape, new Case(list, true, ordered, false, false));
  }

  private Tree page(Block block) {
    List<String> keys = sortKeys(block);
    List<String> determined = block.determinedBy(keys);
    List<Tree> columns = some(determined);
    for (Source source : block.sources()) {
      if (isWhole(source, determined) && choices.percent(15)) {
        columns.add(from.scalar(source.alias()));
      }
    }
    Tree locking =
        block.sources().size() == 1
                && OrmSchema.LARGE_TABLES.contains(block.first().table())
                && choices.percent(5)
            ? Tree.option(" FOR UPDATE")
            : Tree.word("");
    return select("", columns, block.clauses(), orderedPage(keys), locking);
  }

  private Tree grouping(Block block) {
    Source source = leading(block);
    List<String> keys = distinct(from.leadingKeys(source.alias()));
    if (choices.percent(40)) {
      keys = distinct(keys, List.of(source.column("id")));
    } else if (choices.percent(20)) {
      keys = distinct(keys, List.of(anyColumn(block)));
    }
    String groupBy = String.join(", ", choices.percent(25) ? keys.reversed() : keys);
    if (keys.contains(source.column("id"))
        && schema.isKeyedById(source.table())
        && keys.stream().allMatch(key -> key.startsWith(source.column("")))
        && choices.percent(50)) {
      groupBy = source.column("id");
    } else if (choices.percent(4)) {
      // GROUPING tells the totals from the groups of NULLs. It stands before each key, because
      // PostgreSQL 15 drops a sort key that WHERE fixes, although the totals have NULL there.
      List<String> order =
          keys.stream().flatMap(key -> Stream.of("GROUPING(" + key + ")", key)).toList();
      List<String> all = distinct(keys, List.of("count(*)"));
      return select(
          "", some(all), block.clauses(), " GROUP BY ROLLUP (" + groupBy + ")", orderedPage(order));
    }
    Tree having =
        choices.percent(20)
            ? Tree.option(
                " HAVING count(" + anyColumn(block) + ")" + choices.any(" > 1", " = 0", " < 9"))
            : Tree.word("");
    List<Tree> columns = some(keys);
    columns.addAll(aggregates(block));
    List<String> order = keys;
    if (choices.percent(12)) {
      order = distinct(List.of("count(*)"), keys);
    } else if (choices.percent(12)) {
      order = distinct(List.of(keys.getFirst(), "count(*)"), keys);
    }
    return select("", columns, block.clauses(), " GROUP BY " + groupBy, having, orderedPage(order));
  }

  private Tree distinct(Block block) {
    List<String> keys = sortKeys(block);
    List<String> columns = distinct(keys, List.of(choices.of(block.determinedBy(keys))));
    String list = String.join(", ", choices.percent(30) ? columns.reversed() : columns);
    return Tree.node("", "SELECT DISTINCT " + list, block.clauses(), orderedPage(keys));
  }

  private Tree distinctOn(Block block) {
    List<String> on = from.leadingKeys(leading(block).alias());
    List<String> keys = distinct(on, sortKeys(block));
    String quantifier = "DISTINCT ON (" + String.join(", ", on) + ") ";
    return select(quantifier, some(block.determinedBy(keys)), block.clauses(), orderedPage(keys));
  }

  private Tree window(Block block) {
    Source source = leading(block);
    List<String> partition =
        choices.percent(50) ? List.of(source.column(choices.any("ref", "alt", "kind"))) : List.of();
    boolean total = block.sources().size() == 1 && source.unique() && choices.percent(60);
    List<String> within =
        distinct(
            from.leadingKeys(source.alias()), total ? List.of(source.column("id")) : List.of());
    String amount = choices.of(block.sources()).column("amount");
    // Without a total order only functions that treat peers alike have one right answer.
    String call =
        total
            ? choices.any(
                "row_number()", "lag(%s)", "lead(%s, 2)", "sum(%s)", "first_value(%s)", "ntile(4)")
            : choices.any(
                "rank()", "dense_rank()", "count(*)", "sum(%s)", "max(%s)", "cume_dist()");
    String frame =
        choices.percent(75)
            ? ""
            : (total ? " ROWS" : " GROUPS")
                + choices.any(
                    " BETWEEN 1 PRECEDING AND 2 FOLLOWING",
                    " BETWEEN 2 PRECEDING AND CURRENT ROW",
                    " BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING");
    String windowOrder = values.directed(within);
    String over =
        "%s OVER (%sORDER BY %s%s)"
            .formatted(
                call.formatted(amount),
                partition.isEmpty() ? "" : "PARTITION BY " + partition.getFirst() + " ",
                windowOrder,
                frame);
    List<String> keys = distinct(partition, within);
    List<Tree> columns = some(block.determinedBy(keys));
    columns.add(Tree.word(over));
    if (choices.percent(15)) {
      columns.add(
          Tree.word(
              "count(*) OVER ("
                  + (partition.isEmpty() ? "" : "PARTITION BY " + partition.getFirst())
                  + ")"));
    }
    String order =
        choices.percent(70)
            ? (partition.isEmpty() ? "" : values.directed(partition) + ", ") + windowOrder
            : values.directed(keys);
    return select("", columns, block.clauses(), " ORDER BY " + order, values.page());
  }

  private Tree setOperation(Block block) {
    List<String> names = distinct(from.leadingKeys(""), choices.any(List.of(), List.of(".id")));
    List<Tree> branches = new ArrayList<>(List.of(branch(block, names)));
    for (int i = choices.any(1, 1, 2); i > 0; i--) {
      branches.add(branch(from.block(choices.any(0, 0, 1)), names));
    }
    String operator =
        choices.percent(70)
            ? " UNION ALL "
            : choices.any(" UNION ", " UNION ", " EXCEPT ", " INTERSECT ALL ");
    List<String> ordinals = List.of("1", "2", "3").subList(0, names.size());
    return Tree.node("", new Tree.Listed(operator, branches, 2), orderedPage(ordinals));
  }

  private Tree branch(Block block, List<String> names) {
    List<String> columns = names.stream().map(name -> block.first().alias() + name).toList();
    Tree page = choices.percent(20) ? Tree.option(orderedPage(columns)) : Tree.word("");
    return Tree.node("", "(SELECT " + String.join(", ", columns), block.clauses(), page, ")");
  }

  private Tree aggregate(Block block) {
    return switch (choices.below(4)) {
      case 0 -> select("", aggregates(block), block.clauses());
      case 1 -> Tree.node("", "SELECT EXISTS (SELECT 1", block.clauses(), ")");
      case 2 -> {
        String limit = " LIMIT " + choices.any(1, 20, 1100) + choices.any("", " OFFSET 5");
        yield Tree.node("", "SELECT count(*) FROM (SELECT 1", block.clauses(), limit + ") s");
      }
      default -> {
        List<String> ends =
            List.of("min(" + anyColumn(block) + ")", "max(" + anyColumn(block) + ")");
        yield select("", some(ends), block.clauses());
      }
    };
  }

  private Tree change() {
    String table = choices.of(OrmSchema.LARGE_TABLES) + " t";
    Tree change =
        choices.percent(50)
            ? Tree.word("DELETE FROM " + table)
            : Tree.word("UPDATE " + table + " SET amount = t.amount + 1");
    Tree condition;
    if (choices.percent(50)) {
      condition = Tree.node("", values.selective("t") + " AND ", from.test("t", true, 1));
    } else {
      Block block = from.block(choices.below(2));
      String id = block.first().column("id");
      String order =
          values.directed(distinct(from.leadingKeys(block.first().alias()), List.of(id)));
      condition =
          Tree.node(
              "",
              choices.any("t.id", "t.alt", "t.ref") + " IN (SELECT " + id,
              block.clauses(),
              " ORDER BY " + order + " LIMIT " + choices.any(1, 5, 20) + ")");
    }
    return Tree.node("", change, " WHERE ", condition, " RETURNING t.id, t.amount");
  }

  private List<Tree> aggregates(Block block) {
    List<Tree> calls = new ArrayList<>();
    for (int i = choices.between(1, 3); i > 0; i--) {
      String call =
          choices.any(
              "count(*)",
              "count(%1$s.id)",
              "sum(%1$s.amount)",
              "max(%1$s.at)",
              "min(%1$s.name)",
              "count(DISTINCT %1$s.kind)",
              "avg(%1$s.kind)",
              "count(*) FILTER (WHERE %1$s.kind = 1)",
              "md5(string_agg(%1$s.name, ',' ORDER BY %1$s.name DESC))");
      calls.add(Tree.word(call.formatted(choices.of(block.sources()).alias())));
    }
    return calls;
  }

  private List<String> sortKeys(Block block) {
    Source source = leading(block);
    List<String> keys = from.leadingKeys(source.alias());
    if (choices.percent(6)) {
      keys.addFirst(
          choices
              .any("lower(%s.name)", "-%s.id", "%s.id / 10", "date_trunc('hour', %s.at)")
              .formatted(source.alias()));
    }
    if (choices.percent(75)) {
      keys.add(source.column("id"));
    }
    for (Source other : block.sources()) {
      if (other.owner() == null && choices.percent(50)) {
        keys.add(other.column(choices.any("id", "id", "id", "at")));
      }
    }
    return distinct(keys);
  }

  private Source leading(Block block) {
    return choices.percent(78) ? block.first() : choices.of(block.sources());
  }

  private static boolean isWhole(Source source, List<String> columns) {
    return OrmSchema.COLUMNS.stream().map(source::column).allMatch(columns::contains);
  }

  private String anyColumn(Block block) {
    return choices.of(block.sources()).column(choices.of(OrmSchema.COLUMNS));
  }

  private List<Tree> someColumns(Block block) {
    return some(distinct(List.of(block.first().column("id"), anyColumn(block), anyColumn(block))));
  }

  /// The first of the columns, and some of the others.
  private List<Tree> some(List<String> columns) {
    int share = columns.size() > 3 ? choices.any(15, 40) : 85;
    List<Tree> chosen = new ArrayList<>();
    for (String column : columns) {
      if (chosen.isEmpty() || choices.percent(share)) {
        chosen.add(Tree.word(column));
      }
    }
    return chosen;
  }

  private Tree orderedPage(List<String> keys) {
    return Tree.node(
        "", " ORDER BY " + values.directed(keys), choices.percent(92) ? values.page() : "");
  }

  private static Tree select(String quantifier, List<Tree> columns, Object... rest) {
    return Tree.node("", "SELECT " + quantifier, Tree.list(", ", columns), Tree.node("", rest));
  }

  private static List<String> distinct(List<String> first, List<String> second) {
    Set<String> all = new LinkedHashSet<>(first);
    all.addAll(second);
    return List.copyOf(all);
  }

  private static List<String> distinct(List<String> columns) {
    return distinct(columns, List.of());
  }
}
