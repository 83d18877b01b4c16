package io.massifdb.sqlfrontend.validate;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.parser.ColumnNames;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// `*`, or `TABLE t`, in the query of a view means the columns that are there when the view is
/// made: they are written out in its text, so that a column that comes later does not get between
/// them.
public final class StarColumns {
  private final String query;

  /// Where each `*` stands, by its first character, from 1.
  private final Map<Integer, SqlParserPos> stars = new TreeMap<>();

  /// What follows the columns where `TABLE t` stands.
  private final Map<Integer, String> tables = new TreeMap<>();

  /// The columns in place of each.
  private final Map<Integer, Set<String>> columns = new TreeMap<>();

  private StarColumns(String query) {
    this.query = query;
  }

  /// The same query without `*`; as it is where that cannot be said.
  public static String writtenOut(String query, ValidationContext context) {
    StarColumns found = new StarColumns(query);
    QueryTrees.ofView(query).accept(new Items(found::noteStar));
    if (found.stars.isEmpty()) {
      return query;
    }
    ValidatedQuery validated = Validator.validate(QueryTrees.ofView(query), context);
    List<ValidatedQuery.Column> wanted = validated.columns();
    validated.tree().accept(new Items(found::noteColumn));
    String written = found.written();
    if (written.contains(ColumnNames.marked("", 1))
        || written.contains(ColumnNames.marked("", 2))) {
      return query;
    }
    return Validator.validate(QueryTrees.ofView(written), context).columns().equals(wanted)
        ? written
        : query;
  }

  private void noteStar(SqlNode item) {
    if (item.getKind() == SqlKind.EXPLICIT_TABLE) {
      SqlParserPos table = ((SqlCall) item).operand(0).getParserPosition();
      int start = item.getParserPosition().getColumnNum();
      stars.put(start, item.getParserPosition().plus(table));
      int from = query.offsetByCodePoints(0, table.getColumnNum() - 1);
      int end = query.offsetByCodePoints(0, table.getEndColumnNum());
      tables.put(start, " FROM " + query.substring(from, end));
    } else if (item instanceof SqlIdentifier name && name.isStar()) {
      stars.put(name.getParserPosition().getColumnNum(), name.getParserPosition());
    }
  }

  /// The validator gives them the place of the `*`.
  private void noteColumn(SqlNode item) {
    int start = item.getParserPosition().getColumnNum();
    if (!stars.containsKey(start)) {
      return;
    }
    SqlNode value = item.getKind() == SqlKind.AS ? ((SqlCall) item).operand(0) : item;
    SqlNode shown = value instanceof SqlIdentifier ? value : ((SqlCall) item).operand(1);
    List<String> names = ((SqlIdentifier) shown).names;
    columns
        .computeIfAbsent(start, _ -> new LinkedHashSet<>())
        .add(
            String.join(
                ".",
                names.subList(Math.max(0, names.size() - 2), names.size()).stream()
                    .map(Quoting::identifier)
                    .toList()));
  }

  private String written() {
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (Map.Entry<Integer, Set<String>> star : columns.entrySet()) {
      text.append(query, copied, query.offsetByCodePoints(0, star.getKey() - 1));
      String table = tables.getOrDefault(star.getKey(), "");
      text.append(table.isEmpty() ? "" : "SELECT ");
      text.append(String.join(", ", star.getValue())).append(table);
      copied =
          query.offsetByCodePoints(0, requireNonNull(stars.get(star.getKey())).getEndColumnNum());
    }
    return text.append(query, copied, query.length()).toString();
  }

  /// Visits what select lists hold, those of sub-queries too.
  private static final class Items extends SqlBasicVisitor<@Nullable Void> {
    private final Consumer<SqlNode> sink;

    Items(Consumer<SqlNode> sink) {
      this.sink = sink;
    }

    @Override
    public @Nullable Void visit(SqlCall call) {
      if (call instanceof SqlSelect select) {
        select.getSelectList().forEach(sink);
      } else if (call.getKind() == SqlKind.EXPLICIT_TABLE) {
        sink.accept(call);
      }
      return super.visit(call);
    }
  }
}
