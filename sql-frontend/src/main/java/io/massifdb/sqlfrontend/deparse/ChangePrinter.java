package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.tree.CurrentOf;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.QueryBody;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.ReturningClause;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.With;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Prints one INSERT, UPDATE, DELETE or MERGE of a routine's body, in PostgreSQL's layout.
final class ChangePrinter {
  private final Printer printer;
  private final Layout layout;
  private final Resolutions.ChangedTable target;
  private final boolean namesMatter;
  private final StringBuilder text = new StringBuilder();

  private ChangePrinter(Printer printer, SqlIdentifier table, boolean namesMatter) {
    this.namesMatter = namesMatter;
    this.printer = printer;
    this.layout = printer.layout;
    this.target = printer.resolutions.changedTable(table);
  }

  /// @param namesMatter whether a query reads the columns of RETURNING by their names
  static String print(Statement.Change statement, boolean namesMatter, Printer printer) {
    int level = printer.layout.level();
    int ctes = printer.ctes.size();
    ChangePrinter change = new ChangePrinter(printer, statement.table(), namesMatter);
    String text =
        switch (statement) {
          case Statement.Insert it -> change.insert(it);
          case Statement.Update it -> change.update(it);
          case Statement.Delete it -> change.delete(it);
          case Statement.Merge it -> change.merge(it);
        };
    printer.entries.leave();
    printer.ctes.subList(ctes, printer.ctes.size()).clear();
    printer.layout.setLevel(level);
    return text;
  }

  private void begin(
      String command, String beforeAlias, @Nullable With with, List<FromItem> others) {
    FromItem.Table row = target.row();
    printer.entries.enter(Stream.concat(Stream.of(row), others.stream()).toList());
    if (with != null) {
      text.append(new QueryPrinter(printer).withClause(with));
    }
    text.append(layout.enter())
        .append(command)
        .append(row.only() ? " ONLY " : " ")
        .append(printer.objects.of(target.table()));
    String name = requireNonNull(printer.entries.of(row));
    if (EntryNames.hasAlias(row) || !name.equals(target.table().name())) {
      text.append(beforeAlias).append(Printer.name(name));
    }
  }

  private String insert(Statement.Insert insert) {
    begin("INSERT INTO", " AS ", insert.with(), List.of());
    text.append(insertedColumns(insert, insert.overriding())).append(' ');
    QueryExpr source = insert.source();
    if (source == null) {
      text.append("DEFAULT VALUES");
    } else if (source.isBare() && source.body() instanceof QueryBody.Values values) {
      boolean single = values.rows().size() == 1;
      text.append(single ? layout.clause("VALUES ", 2) : "VALUES ")
          .append(
              Printer.list(
                  values.rows(),
                  it -> "(" + printer.expressions.expanded(it, single ? ", " : ",") + ")"));
    } else {
      text.append(new QueryPrinter(printer).inExpression(source));
    }
    Statement.OnConflict conflict = insert.onConflict();
    if (conflict != null) {
      conflict(conflict);
    }
    return returning(insert);
  }

  /// The list is always written out, so that columns that are added or dropped shift no value.
  private String insertedColumns(Object insert, String overriding) {
    List<ColumnDescriptor> columns = printer.resolutions.insertedColumns(insert);
    return (columns.isEmpty() ? "" : " (" + Printer.list(columns, this::name) + ")")
        + (overriding.isEmpty()
            ? ""
            : " OVERRIDING " + overriding.toUpperCase(Locale.ROOT) + " VALUE");
  }

  private void conflict(Statement.OnConflict conflict) {
    text.append(" ON CONFLICT");
    if (conflict.constraint() != null) {
      IndexDescriptor key = printer.resolutions.arbiter(conflict);
      text.append(" ON CONSTRAINT ")
          .append(printer.stores() ? StoredText.constraint(key.oid()) : Printer.name(key.name()));
    } else if (!conflict.target().isEmpty()) {
      printer.entries.withoutQualifiers(() -> inference(conflict));
    }
    List<Statement.Assignment> update = conflict.update();
    if (update == null) {
      text.append(" DO NOTHING");
    } else {
      printer.entries.declareAs(target.excluded(), "excluded");
      text.append(" DO UPDATE SET ").append(assignments(update));
      where(conflict.where());
    }
  }

  private void inference(Statement.OnConflict conflict) {
    text.append('(').append(Printer.list(conflict.target(), this::key)).append(')');
    Statement.Expression predicate = conflict.predicate();
    where(predicate == null ? null : predicate.node());
  }

  private String key(Statement.IndexElement element) {
    Expr key = element.expression().node();
    Printed printed = printer.expressions.print(key);
    boolean bare =
        key instanceof Expr.ColumnRef
            || (printed.shape() == Printed.Shape.CALL && !printer.stores());
    return bare ? printed.text() : "(" + printed.text() + ")";
  }

  private String update(Statement.Update update) {
    begin("UPDATE", " ", update.with(), update.from());
    text.append(" SET ").append(assignments(update.assignments()));
    new FromPrinter(printer).append(" FROM ", update.from(), text);
    where(update.where());
    return returning(update);
  }

  private String delete(Statement.Delete delete) {
    begin("DELETE FROM", " ", delete.with(), delete.using());
    new FromPrinter(printer).append(" USING ", delete.using(), text);
    where(delete.where());
    return returning(delete);
  }

  private String merge(Statement.Merge merge) {
    begin("MERGE INTO", " ", merge.with(), List.of(merge.source()));
    new FromPrinter(printer).append(" USING ", List.of(merge.source()), text);
    text.append(layout.clause(" ON ", 2)).append(printer.expressions.text(merge.condition()));
    // The binder ignores clauses that follow an unconditional one of the same kind.
    Set<Statement.MergeMatch> exhausted = new HashSet<>();
    for (Statement.MergeClause clause : merge.clauses()) {
      if (exhausted.contains(clause.match())) {
        continue;
      }
      text.append(layout.clause(" WHEN ", 2)).append(words(clause.match(), merge));
      Expr condition = clause.condition();
      if (condition == null) {
        exhausted.add(clause.match());
      } else {
        text.append(layout.clause(" AND ", 3)).append(printer.expressions.text(condition));
      }
      text.append(layout.clause(" THEN ", 3)).append(action(clause.action()));
    }
    return returning(merge);
  }

  private static String words(Statement.MergeMatch match, Statement.Merge merge) {
    return switch (match) {
      case BOTH -> "MATCHED";
      case TARGET_ONLY -> "NOT MATCHED BY SOURCE";
      case SOURCE_ONLY ->
          Each.any(merge.clauses(), it -> it.match() == Statement.MergeMatch.TARGET_ONLY)
              ? "NOT MATCHED BY TARGET"
              : "NOT MATCHED";
    };
  }

  private String action(Statement.MergeAction action) {
    return switch (action) {
      case Statement.MergeAction.Nothing _ -> "DO NOTHING";
      case Statement.MergeAction.Delete _ -> "DELETE";
      case Statement.MergeAction.Update it -> "UPDATE SET " + assignments(it.assignments());
      case Statement.MergeAction.Insert it ->
          "INSERT"
              + insertedColumns(it, it.overriding())
              + (it.values().isEmpty()
                  ? " DEFAULT VALUES"
                  : layout.clause(" VALUES (", 4)
                      + printer.expressions.expanded(it.values(), ", ")
                      + ")");
    };
  }

  private String assignments(List<Statement.Assignment> assignments) {
    List<String> all = new ArrayList<>();
    for (Statement.Assignment assignment : assignments) {
      List<ColumnDescriptor> columns =
          Each.map(assignment.columns(), printer.resolutions::writtenColumn);
      Expr value = assignment.value();
      if (assignment.listed() && value instanceof Expr.Row row) {
        Iterator<ColumnDescriptor> column = columns.iterator();
        for (Expr field : row.fields()) {
          printer
              .expressions
              .items(field)
              .forEach(it -> all.add(name(column.next()) + " = " + it.value().text()));
        }
      } else if (assignment.listed()) {
        all.add("(" + Printer.list(columns, this::name) + ") = " + printer.expressions.text(value));
      } else {
        assign(name(columns.getFirst()), value, all);
      }
    }
    return String.join(", ", all);
  }

  /// The parser nests `a[1] = x, a[2] = y` into one new value for `a`; this takes it apart again.
  private void assign(String place, Expr value, List<String> all) {
    Expr before = withoutLastPart(value);
    if (before != null && withoutLastPart(before) != null) {
      assign(place, before, all);
    }
    switch (value) {
      case Expr.WithField it ->
          assign(place + "." + printer.expressions.fieldName(it.row(), it.name()), it.value(), all);
      case Expr.Subscript it when it.assigned() != null ->
          assign(place + printer.expressions.indexes(it), requireNonNull(it.assigned()), all);
      default -> all.add(place + " = " + printer.expressions.text(value));
    }
  }

  /// The value in which the expression replaces a part; null if it replaces none.
  private static @Nullable Expr withoutLastPart(Expr value) {
    return switch (value) {
      case Expr.WithField it -> it.row();
      case Expr.Subscript it when it.assigned() != null -> it.array();
      default -> null;
    };
  }

  private String name(ColumnDescriptor column) {
    return printer.stores()
        ? StoredText.column(target.table().id(), column.id())
        : Printer.name(column.name());
  }

  private void where(@Nullable Expr condition) {
    if (condition != null) {
      Expr.ColumnRef cursor = CurrentOf.cursor(condition);
      text.append(layout.clause(" WHERE ", 1))
          .append(
              cursor == null
                  ? printer.expressions.text(condition)
                  : "CURRENT OF " + Printer.name(cursor.parts().getLast()));
    }
  }

  private String returning(Statement.Change change) {
    ReturningClause clause = change.returning();
    if (clause.isEmpty()) {
      return text.toString();
    }
    Resolutions.ReturnedRows rows = printer.resolutions.returnedRows(clause);
    List<String> aliases = new ArrayList<>();
    declare("old", rows.oldRow(), aliases);
    declare("new", rows.newRow(), aliases);
    text.append(layout.clause(" RETURNING", 1));
    if (!aliases.isEmpty()) {
      text.append(" WITH (").append(String.join(", ", aliases)).append(')');
    }
    return new QueryPrinter(printer).returning(text, clause.targets(), namesMatter);
  }

  /// The stored text always gives the row an alias, so that no parameter can hide it.
  private void declare(String word, @Nullable FromItem row, List<String> aliases) {
    if (row != null) {
      String name = printer.entries.add(row);
      if (printer.stores() || !name.equals(word)) {
        aliases.add(word.toUpperCase(Locale.ROOT) + " AS " + Printer.name(name));
      }
    }
  }
}
