package io.massifdb.ddl.column;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The columns that an expression names before its table exists. It sees one row and has no
 * sub-query, so a name can mean nothing else.
 */
public final class RowNames {
  private RowNames() {}

  public static List<ColumnDescriptor> columns(Expr expression, List<ColumnDescriptor> columns) {
    Set<String> named = new HashSet<>();
    Trees.forEach(
        expression,
        node -> {
          if (node instanceof Expr.ColumnRef name) {
            named.add(name.parts().getLast());
          }
        });
    return columns.stream().filter(column -> named.contains(column.name())).toList();
  }
}
