package io.massifdb.sqlfrontend.validate;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUtil;

/// In GROUP BY a name means a column of FROM rather than a result: `SELECT a % 2 AS a … GROUP BY a`
/// has a group for each `a`. Such a key gets the name of its table, so that who moves the grouping
/// ([GroupedSets], [HoistedAggregates]) can take each other name of a result for that result.
final class GroupNames extends SelectRewrite {
  private GroupNames(ValidationContext context) {
    super(new FromColumns(context, true));
  }

  static void rewrite(SqlNode query, ValidationContext context) {
    if (SqlUtil.containsCall(
        query,
        call ->
            call instanceof SqlSelect select
                && select.getGroup() != null
                && select.getGroup().stream().anyMatch(key -> isAlias(key, select)))) {
      query.accept(new GroupNames(context));
    }
  }

  private static boolean isAlias(SqlNode key, SqlSelect select) {
    return key instanceof SqlIdentifier name
        && name.isSimple()
        && select.getSelectList().stream()
            .anyMatch(
                it -> it.getKind() == SqlKind.AS && name.getSimple().equals(EqualNames.name(it)));
  }

  @Override
  void rewrite(SqlSelect select, SqlNodeList order) {
    SqlNodeList group = select.getGroup();
    SqlNode from = select.getFrom();
    for (int i = 0; group != null && from != null && i < group.size(); i++) {
      if (group.get(i) instanceof SqlIdentifier name && isAlias(name, select)) {
        List<SqlNode> homes =
            FromColumns.items(from).stream().filter(it -> names.has(it, name.getSimple())).toList();
        String table = homes.size() == 1 ? FromColumns.alias(homes.getFirst()) : null;
        if (table != null) {
          group.set(
              i, new SqlIdentifier(List.of(table, name.getSimple()), name.getParserPosition()));
        }
      }
    }
  }
}
