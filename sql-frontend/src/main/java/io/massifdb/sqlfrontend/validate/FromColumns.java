package io.massifdb.sqlfrontend.validate;

import io.massifdb.expression.SqlType;
import io.massifdb.sqlfrontend.system.SystemTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.validate.SqlValidatorUtil;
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

  FromColumns(ValidationContext context) {
    this.context = context;
  }

  void add(SqlWith with) {
    with.withList.forEach(item -> add((SqlWithItem) item));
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
    return switch (item) {
      case SqlIdentifier name -> ofRelation(name);
      case SqlCall call when call.getKind() == SqlKind.AS -> renamed(call);
      case SqlCall call when call.getKind() == SqlKind.LATERAL -> of(call.operand(0));
      case SqlCall call when call.isA(SqlKind.QUERY) -> ofQuery(call);
      default -> null;
    };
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
      case SqlWith with -> {
        add(with);
        yield ofQuery(with.body);
      }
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
        List<Column> all = ofStar(star, select.getFrom());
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
  private static List<SqlNode> items(SqlNode from) {
    if (!(from instanceof SqlJoin join)) {
      return List.of(from);
    }
    List<SqlNode> items = new ArrayList<>(items(join.getLeft()));
    items.addAll(items(join.getRight()));
    return items;
  }
}
