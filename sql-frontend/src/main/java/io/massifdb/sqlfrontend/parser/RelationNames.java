package io.massifdb.sqlfrontend.parser;

import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.jspecify.annotations.Nullable;

/// The relations that a query's text names in FROM. A view keeps the text of its query, with their
/// schemas, so that it means the same under every search path.
public final class RelationNames extends SqlBasicVisitor<@Nullable Void> {
  /// By the position of their first character, from 1.
  private final Map<Integer, SqlIdentifier> found = new TreeMap<>();

  /// Those that other parts of the query call by their last part, since they have no alias.
  private final Set<Integer> bare = new HashSet<>();

  /// Names of WITH that are seen at the place being visited; they hide relations.
  private Set<String> queries = new HashSet<>();

  private RelationNames() {}

  /// The names in a query, those of WITH left out.
  public static Set<List<String>> in(String sql) {
    Set<List<String>> names = new LinkedHashSet<>();
    var _ =
        replace(
            sql,
            parts -> {
              names.add(List.copyOf(parts));
              return parts;
            });
    return names;
  }

  /// The rest of the query goes on to call a relation as it did.
  ///
  /// @param renamed from the parts of a name to those that it shall have
  public static String replace(String sql, UnaryOperator<List<String>> renamed) {
    if (!(SqlParser.parseOne(sql).statement() instanceof Statement.Query query)) {
      return sql;
    }
    RelationNames names = new RelationNames();
    query.node().accept(names);
    StringBuilder text = new StringBuilder();
    int copied = 0;
    for (Map.Entry<Integer, SqlIdentifier> entry : names.found.entrySet()) {
      SqlIdentifier name = entry.getValue();
      List<String> parts = renamed.apply(name.names);
      if (!parts.equals(name.names)) {
        text.append(sql, copied, sql.offsetByCodePoints(0, entry.getKey() - 1));
        text.append(String.join(".", parts.stream().map(Quoting::identifier).toList()));
        String called = name.names.getLast();
        if (names.bare.contains(entry.getKey()) && !parts.getLast().equals(called)) {
          text.append(" AS ").append(Quoting.identifier(called));
        }
        copied = sql.offsetByCodePoints(0, name.getParserPosition().getEndColumnNum());
      }
    }
    return text.append(sql, copied, sql.length()).toString();
  }

  @Override
  public @Nullable Void visit(SqlCall call) {
    switch (call) {
      case SqlWith with -> {
        with(with);
        return null;
      }
      case SqlSelect select -> from(select.getFrom());
      default -> {
        if (call.getKind() == SqlKind.EXPLICIT_TABLE) {
          from(call.operand(0));
        }
      }
    }
    return super.visit(call);
  }

  /// A query of WITH sees those before it, and with RECURSIVE all.
  private void with(SqlWith with) {
    Set<String> around = queries;
    queries = new HashSet<>(around);
    List<SqlWithItem> items = with.withList.stream().map(SqlWithItem.class::cast).toList();
    if (items.stream().anyMatch(item -> item.recursive.booleanValue())) {
      items.forEach(item -> queries.add(item.name.getSimple()));
    }
    for (SqlWithItem item : items) {
      item.query.accept(this);
      queries.add(item.name.getSimple());
    }
    with.body.accept(this);
    queries = around;
  }

  private void from(@Nullable SqlNode node) {
    switch (node) {
      case SqlIdentifier name when name.isSimple() && queries.contains(name.getSimple()) -> {}
      case SqlIdentifier name -> {
        found.put(name.getParserPosition().getColumnNum(), name);
        bare.add(name.getParserPosition().getColumnNum());
      }
      case SqlJoin join -> {
        from(join.getLeft());
        from(join.getRight());
      }
      case SqlCall call when call.getKind() == SqlKind.AS -> {
        from(call.operand(0));
        bare.remove(call.operand(0).getParserPosition().getColumnNum());
      }
      case null, default -> {}
    }
  }
}
