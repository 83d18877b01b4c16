package io.massifdb.sqlfrontend.validate;

import io.massifdb.sqlfrontend.tree.DistinctOn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlNumericLiteral;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.parser.SqlParserPos;

/// Writes the columns in place of `*` where later steps need them one by one: for [EqualNames] when
/// some have the same name, for [NumberedRows] when keys are given by their numbers.
final class WrittenStars extends SelectRewrite {
  private WrittenStars(ValidationContext context) {
    super(new FromColumns(context, false));
  }

  static void rewrite(SqlNode query, ValidationContext context) {
    if (SqlUtil.containsCall(query, call -> call instanceof SqlSelect select && hasStar(select))) {
      query.accept(new WrittenStars(context));
    }
  }

  private static boolean hasStar(SqlSelect select) {
    return select.getSelectList().stream()
        .anyMatch(it -> it instanceof SqlIdentifier id && id.isStar());
  }

  @Override
  void rewrite(SqlSelect select, SqlNodeList order) {
    SqlNode from = select.getFrom();
    if (from == null || !hasStar(select)) {
      return;
    }
    List<SqlNode> items = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      if (item instanceof SqlIdentifier star && star.isStar()) {
        addColumns(star, from, items);
      } else {
        items.add(item);
      }
    }
    List<String> named = items.stream().map(EqualNames::name).filter(Objects::nonNull).toList();
    boolean numbered =
        Stream.concat(order.stream().map(NumberedRows::bare), DistinctOn.keys(select).stream())
            .anyMatch(SqlNumericLiteral.class::isInstance);
    if (numbered || Set.copyOf(named).size() < named.size()) {
      select.setSelectList(new SqlNodeList(items, select.getSelectList().getParserPosition()));
    }
  }

  /// What is not known before validation stays a star, and so does what [UsingJoins] writes out.
  private void addColumns(SqlIdentifier star, SqlNode from, List<SqlNode> items) {
    SqlParserPos pos = star.getParserPosition();
    SqlNode only = star.names.size() > 1 ? names.home(star, from) : null;
    if (only == null && (star.names.size() > 1 || UsingJoins.mergesAny(from))) {
      items.add(star);
      return;
    }
    for (SqlNode table : only == null ? FromColumns.items(from) : List.of(only)) {
      String alias = Objects.requireNonNullElse(FromColumns.alias(table), "");
      List<FromColumns.Column> columns = names.of(table);
      if (columns == null) {
        items.add(SqlIdentifier.star(List.of(alias, ""), pos, List.of(pos, pos)));
      } else {
        columns.forEach(column -> items.add(new SqlIdentifier(List.of(alias, column.name()), pos)));
      }
    }
  }
}
