package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.system.SystemTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/// The names of the columns that queries and items of FROM have, before anything is validated. Null
/// where they cannot be told, as for functions with several results.
final class FromColumns {
  /// @param type null when only validation tells
  record Column(String name, @Nullable SqlType type) {
    static Column of(SqlNode name) {
      return new Column(((SqlIdentifier) name).getSimple(), null);
    }
  }

  private final ValidationContext context;

  /// The columns of the queries of WITH, null for unknown ones.
  private final Map<String, @Nullable List<Column>> queries = new HashMap<>();

  /// Whether the alias of a function is taken to name all its columns, which it mostly does.
  private final boolean guesses;

  FromColumns(ValidationContext context, boolean guesses) {
    this.context = context;
    this.guesses = guesses;
  }

  /// Does something while the queries of a WITH hide what has their names.
  ///
  /// @param each what to do with a query before its columns are noted; it sees those before it
  <T extends @Nullable Object> T within(
      SqlWith with, Consumer<SqlWithItem> each, Supplier<T> body) {
    Map<String, @Nullable List<Column>> around = new HashMap<>(queries);
    for (SqlNode node : with.withList) {
      SqlWithItem item = (SqlWithItem) node;
      if (item.recursive.booleanValue()) {
        add(item);
      }
      each.accept(item);
      add(item);
    }
    T result = body.get();
    queries.clear();
    queries.putAll(around);
    return result;
  }

  void add(SqlWithItem item) {
    queries.put(
        item.name.getSimple(),
        item.columnList == null
            ? ofQuery(item.query)
            : item.columnList.stream().map(Column::of).toList());
  }

  /// How an item of FROM is called; null when it has no name.
  static @Nullable String alias(SqlNode item) {
    return SqlValidatorUtil.alias(item);
  }

  /// Of all that a FROM joins.
  @Nullable List<Column> ofAll(SqlNode from) {
    return ofStar(SqlIdentifier.star(SqlParserPos.ZERO), from);
  }

  /// Of one item of FROM.
  @Nullable List<Column> of(SqlNode item) {
    Work.checkpoint();
    return switch (item) {
      case SqlIdentifier name -> ofRelation(name);
      case SqlCall call when call.getKind() == SqlKind.AS && mayHaveOtherColumns(call) -> null;
      case SqlCall call when call.getKind() == SqlKind.AS -> renamed(call);
      case SqlCall call when call.getKind() == SqlKind.LATERAL -> of(call.operand(0));
      case SqlCall call when call.isA(SqlKind.QUERY) -> ofQuery(call);
      default -> null;
    };
  }

  /// A function that returns rows has more columns than its alias names. `unnest` does so only for
  /// arrays of rows.
  private boolean mayHaveOtherColumns(SqlCall alias) {
    SqlNode item = alias.operand(0);
    if (item.getKind() != SqlKind.LATERAL
        || !(((SqlCall) item).operand(0) instanceof SqlCall table)
        || table.getKind() != SqlKind.COLLECTION_TABLE) {
      return false;
    }
    boolean listed =
        alias.operandCount() > 2 && !alias.operand(2).equalsDeep(alias.operand(1), Litmus.IGNORE);
    String name = CallTyping.functionName(table.operand(0));
    List<TypeKind> results =
        FunctionLibrary.functions(name.substring(name.lastIndexOf('.') + 1)).stream()
            .map(function -> function.result().kind())
            .toList();
    return guesses
        ? !listed && results.stream().allMatch(TypeKind.RECORD::equals)
        : results.contains(TypeKind.RECORD) || results.contains(TypeKind.ANYELEMENT);
  }

  /// Whether an item of FROM is known to have the column.
  boolean has(SqlNode item, String column) {
    List<Column> columns = of(item);
    return columns != null && columns.stream().anyMatch(it -> it.name().equals(column));
  }

  /// The item of FROM of which the name is a column or the whole row; null when none is known to
  /// be.
  @Nullable SqlNode home(SqlIdentifier name, @Nullable SqlNode from) {
    String table = name.names.get(Math.max(0, name.names.size() - 2));
    for (SqlNode item : from == null ? List.<SqlNode>of() : items(from)) {
      if (table.equals(alias(item)) || (name.isSimple() && has(item, name.getSimple()))) {
        return item;
      }
    }
    return null;
  }

  /// As [#home], but an item whose columns are unknown may have any.
  boolean mayHave(SqlIdentifier name, @Nullable SqlNode from) {
    return from != null
        && (home(name, from) != null
            || (name.isSimple() && items(from).stream().anyMatch(it -> of(it) == null)));
  }

  private @Nullable List<Column> renamed(SqlCall alias) {
    List<Column> names = new ArrayList<>();
    List<Column> below = of(alias.operand(0));
    for (SqlNode name : alias.getOperandList().subList(2, alias.operandCount())) {
      int place = names.size();
      SqlType type = below == null || place >= below.size() ? null : below.get(place).type();
      names.add(new Column(((SqlIdentifier) name).getSimple(), type));
    }
    if (below == null) {
      return names.isEmpty() ? null : names;
    }
    if (below.size() > names.size()) {
      names.addAll(below.subList(names.size(), below.size()));
    }
    return names;
  }

  private @Nullable List<Column> ofRelation(SqlIdentifier name) {
    if (name.isSimple() && queries.containsKey(name.getSimple())) {
      return queries.get(name.getSimple());
    }
    for (StoredRows rows : context.stored()) {
      if (name.names.equals(rows.identifier().names)) {
        return rows.columns().stream().map(column -> new Column(column, null)).toList();
      }
    }
    List<String> parts = context.withoutDatabase(name);
    Optional<SystemTable> system =
        parts.size() == 1
            ? context.systemTables().findInPgCatalog(parts.getFirst())
            : context.systemTables().find(parts.getFirst(), parts.getLast());
    if (system.isPresent()) {
      return system.get().columns().stream()
          .map(column -> new Column(column.name(), column.type()))
          .toList();
    }
    return QueryTrees.find(name, context)
        .map(table ->
            table.visibleColumns().stream()
                .map(column -> new Column(column.name(), column.type()))
                .toList())
        .orElse(null);
  }

  private @Nullable List<Column> ofQuery(SqlNode query) {
    return switch (query) {
      case SqlOrderBy order -> ofQuery(order.query);
      case SqlWith with ->
          this.<@Nullable List<Column>>within(with, _ -> {}, () -> ofQuery(with.body));
      case SqlSelect select -> ofSelect(select);
      case SqlCall call when call.getKind() == SqlKind.VALUES -> {
        List<Column> names = new ArrayList<>();
        for (int i = 1; i <= ((SqlCall) call.operand(0)).operandCount(); i++) {
          names.add(new Column("column" + i, null));
        }
        yield names;
      }
      case SqlCall call when call.isA(SqlKind.SET_QUERY) -> ofQuery(call.operand(0));
      default -> null;
    };
  }

  private @Nullable List<Column> ofSelect(SqlSelect select) {
    List<Column> names = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      if (item instanceof SqlIdentifier star && star.isStar()) {
        SqlNode from = select.getFrom();
        List<Column> all =
            from != null && !guesses && UsingJoins.mergesAny(from) ? null : ofStar(star, from);
        if (all == null) {
          return null;
        }
        names.addAll(all);
      } else {
        names.add(new Column(name(item), null));
      }
    }
    return names;
  }

  private static String name(SqlNode item) {
    return item instanceof SqlIdentifier column
        ? column.names.getLast()
        : ((SqlIdentifier) ((SqlCall) item).operand(1)).getSimple();
  }

  private @Nullable List<Column> ofStar(SqlIdentifier star, @Nullable SqlNode from) {
    if (from == null) {
      return null;
    }
    String alias = star.names.size() > 1 ? star.names.get(star.names.size() - 2) : null;
    List<Column> all = new ArrayList<>();
    for (SqlNode item : items(from)) {
      if (alias == null || alias.equals(alias(item))) {
        List<Column> names = of(item);
        if (names == null) {
          return null;
        }
        all.addAll(names);
      }
    }
    return all;
  }

  /// What is joined, from the left to the right.
  static List<SqlNode> items(SqlNode from) {
    List<SqlNode> items = new ArrayList<>();
    Deque<SqlNode> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty()) {
      SqlNode next = open.pop();
      if (next instanceof SqlJoin join) {
        open.push(join.getRight());
        open.push(join.getLeft());
      } else {
        items.add(next);
      }
    }
    return items;
  }

  /// How often each name stands in a FROM of the tree.
  static Map<List<String>, Integer> readers(SqlNode tree) {
    Map<List<String>, Integer> counts = new HashMap<>();
    tree.accept(
        new SqlBasicVisitor<@Nullable Void>() {
          @Override
          public @Nullable Void visit(SqlCall call) {
            if (call instanceof SqlSelect select && select.getFrom() != null) {
              for (SqlNode item : items(select.getFrom())) {
                if (SqlUtil.stripAs(item) instanceof SqlIdentifier name) {
                  counts.merge(name.names, 1, Integer::sum);
                }
              }
            }
            return super.visit(call);
          }
        });
    return counts;
  }
}
