package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.LockingClause;
import io.massifdb.sqlfrontend.tree.RowLock;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Prints a FROM clause, as PostgreSQL's `get_from_clause` does.
final class FromPrinter {
  private final Printer printer;
  private final EntryNames entries;

  FromPrinter(Printer printer) {
    this.printer = printer;
    this.entries = printer.entries;
  }

  void append(String keyword, List<FromItem> from, StringBuilder text) {
    for (int i = 0; i < from.size(); i++) {
      if (i == 0) {
        text.append(printer.layout.clause(keyword, 2)).append(item(from.getFirst()));
      } else {
        printer.layout.appendItem(text, item(from.get(i)), false);
      }
    }
  }

  private String item(FromItem item) {
    return switch (item) {
      case FromItem.Table table -> table(table);
      case FromItem.Derived derived ->
          (derived.lateral() ? "LATERAL (" : "(")
              + new QueryPrinter(printer).inFrom(derived.query())
              + ")"
              + alias(item);
      case FromItem.Functions functions -> functions(functions);
      case FromItem.Join join -> join(join);
    };
  }

  private String table(FromItem.Table item) {
    RangeEntry entry = entries.entry(item);
    RangeEntry.Stored stored = entry.relation();
    String own = item.name().getLast();
    String source = Printer.name(own);
    if (stored != null) {
      Relation relation = printer.objects.find(entry);
      own = relation == null ? own : relation.name();
      source =
          relation == null
              ? printer.objects.ofSystemTable(stored.schema(), own)
              : printer.objects.of(relation, printer.ctes.contains(own));
    }
    source = item.only() ? "ONLY " + source : source;
    String name = requireNonNull(entries.of(item));
    String columns = entry.table() == null ? columnList(item) : tableColumns(item, entry);
    boolean implied = name.equals(own) && columns.isEmpty() && !EntryNames.hasAlias(item);
    return (implied ? source : source + " " + Printer.name(name) + columns) + sample(item.sample());
  }

  private String sample(FromItem.@Nullable Sample sample) {
    if (sample == null) {
      return "";
    }
    Expr seed = sample.seed();
    return " TABLESAMPLE %s (%s)%s"
        .formatted(
            sample.method().getLast(),
            Printer.list(sample.arguments(), printer.expressions::text),
            seed == null ? "" : " REPEATABLE (" + printer.expressions.text(seed) + ")");
  }

  /// The stored style names a table's columns by pairs of reference and name, not by place.
  private String tableColumns(FromItem item, RangeEntry entry) {
    List<String> names = entries.columns(item);
    List<String> pairs = new ArrayList<>();
    boolean changed = false;
    for (int i = 0; i < names.size(); i++) {
      Attribute column = entry.attributes().get(i);
      Heading.Origin origin = requireNonNull(column.origin());
      changed |= !names.get(i).equals(entry.nameOf(column));
      if (!StoredText.isReference(names.get(i))) {
        pairs.addAll(List.of(StoredText.column(origin.tableId(), origin.columnId()), names.get(i)));
      }
    }
    List<String> list = printer.stores() ? pairs : changed ? names : List.of();
    return list.isEmpty() ? "" : "(" + Printer.names(list) + ")";
  }

  private String alias(FromItem item) {
    return " " + Printer.name(requireNonNull(entries.of(item))) + columnList(item);
  }

  private String columnList(FromItem item) {
    List<String> names = entries.columns(item);
    FromItem.Alias alias = item.alias();
    boolean needed =
        (item instanceof FromItem.Functions && JsonSyntax.Table.of(item) == null)
            || (alias != null && !alias.columns().isEmpty())
            || !names.equals(
                entries.entry(item).attributes().stream().map(Attribute::name).toList());
    return needed && !names.isEmpty() ? "(" + Printer.names(names) + ")" : "";
  }

  private String functions(FromItem.Functions item) {
    // The stored text must be readable for nodes of earlier releases.
    if (printer.stores() && !item.calls().stream().allMatch(FromPrinter::isPlainCall)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a cast or a call with key words in FROM is not supported in a stored definition",
          null,
          "Put it into a sub-query: FROM (SELECT ...) AS name.");
    }
    String calls = Printer.list(item.calls(), printer.expressions::text);
    if (item.calls().size() > 1) {
      calls = "ROWS FROM(" + calls + ")";
    } else if (item.calls().getFirst() instanceof Expr.Call call
        && call.simpleName().equals("unnest")
        && call.arguments().size() > 1) {
      calls = "UNNEST" + calls.substring("unnest".length());
    }
    FromItem.Alias alias = item.alias();
    String text =
        (isLateral(item) ? "LATERAL " : "") + calls + (item.ordinality() ? " WITH ORDINALITY" : "");
    if (alias == null
        && JsonSyntax.Table.of(item) != null
        && "json_table".equals(entries.of(item))) {
      return text;
    }
    if (alias == null || alias.types().isEmpty()) {
      return text + alias(item);
    }
    List<String> columns = new ArrayList<>();
    for (String column : alias.columns()) {
      columns.add(
          Printer.name(column) + " " + printer.objects.of(alias.types().get(columns.size())));
    }
    return text
        + " "
        + Printer.name(requireNonNull(entries.of(item)))
        + "("
        + String.join(", ", columns)
        + ")";
  }

  private static boolean isPlainCall(Expr function) {
    return function instanceof Expr.Call call
        && (!call.has(Expr.Call.Flag.SQL_SYNTAX) || CallPrinter.isSessionValue(call));
  }

  /// PostgreSQL says LATERAL of a function that reads an item of the same FROM.
  private boolean isLateral(FromItem.Functions item) {
    return Trees.any(
        item,
        node -> {
          List<Attribute> columns =
              node instanceof Expr name ? printer.resolutions.columns(name) : null;
          return columns != null
              && columns.stream().anyMatch(it -> entries.isInPresentQuery(it.item()));
        });
  }

  private String join(FromItem.Join join) {
    if (join.usingAlias() != null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "an alias for the USING of a join is not supported in a stored definition");
    }
    boolean plain = printer.style == Style.PLAIN;
    List<Resolutions.Merged> merged = entries.merged(join);
    boolean inner = join.kind() == FromItem.Join.Kind.INNER;
    String word =
        !inner
            ? " " + join.kind() + " JOIN "
            : merged.isEmpty() && join.on() == null ? " CROSS JOIN " : " JOIN ";
    StringBuilder text =
        new StringBuilder(item(join.left())).append(printer.layout.clause(word, Layout.HALF_STEP));
    String right = item(join.right());
    boolean nested =
        !plain && join.right() instanceof FromItem.Join && join.right().alias() == null;
    text.append(nested ? "(" + right + ")" : right);
    Expr on = join.on();
    if (!merged.isEmpty()) {
      text.append(" USING (")
          .append(Printer.list(merged, it -> Printer.name(it.column().name())))
          .append(')');
    } else if (on != null) {
      String condition = printer.expressions.text(on);
      text.append(" ON ").append(plain ? "(" + condition + ")" : condition);
    } else if (!inner) {
      text.append(" ON TRUE");
    }
    return join.alias() != null
        ? "(" + text + ")" + alias(join)
        : plain ? "(" + text + ")" : text.toString();
  }

  /// PostgreSQL shows one clause for each locked item.
  String lock(LockingClause clause, List<FromItem> from) {
    String words = " " + clause.lock().clause();
    String wait =
        clause.lock().waiting() == RowLock.Wait.BLOCK
            ? ""
            : " " + CallPrinter.words(clause.lock().waiting());
    if (printer.stores() && clause.tables().isEmpty()) {
      return words + wait;
    }
    StringBuilder text = new StringBuilder();
    for (FromItem item : leaves(from)) {
      RangeEntry entry = entries.entry(item);
      boolean locked =
          clause.tables().isEmpty()
              ? entry.relation() != null || item instanceof FromItem.Derived
              : clause.tables().stream().anyMatch(it -> entry.answersTo(it.names.getLast()));
      if (locked) {
        text.append(printer.layout.clause(words, 0))
            .append(" OF ")
            .append(entries.of(entry))
            .append(wait);
      }
    }
    return text.toString();
  }

  private static List<FromItem> leaves(List<FromItem> from) {
    List<FromItem> leaves = new ArrayList<>();
    for (FromItem item : from) {
      leaves.addAll(
          item instanceof FromItem.Join join && join.alias() == null
              ? leaves(List.of(join.left(), join.right()))
              : List.of(item));
    }
    return leaves;
  }
}
