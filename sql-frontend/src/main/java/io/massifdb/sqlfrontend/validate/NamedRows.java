package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Algebra with the names by which a query finds its columns.
///
/// @param origins of the result of a SELECT, the columns of its FROM that it passes on
record NamedRows(RelNode node, List<Name> names, List<Name> origins) {
  NamedRows(RelNode node, List<Name> names) {
    this(node, names, names);
  }

  /// @param qualifier the name of the item of FROM; empty for the result of a query
  /// @param table null for what is computed
  record Name(String qualifier, String column, @Nullable TableDescriptor table) {
    int columnId() {
      return table == null ? 0 : table.column(column).map(ColumnDescriptor::id).orElse(0);
    }

    /// Whether the column is one of those that a name or a star means.
    boolean answers(SqlIdentifier name) {
      boolean own =
          name.isStar()
              ? !column.startsWith(QueryValidator.HIDDEN)
              : column.equals(name.names.getLast());
      return own
          && (name.names.size() == 1
              || (name.names.size() == 2 && qualifier.equals(name.names.getFirst())));
    }
  }

  /// The place of the column; -1 when there is none of that name.
  ///
  /// @throws NotPlain when there are several
  static int find(List<Name> names, SqlIdentifier name) {
    int found = -1;
    String column = name.names.getLast();
    for (int i = 0; i < names.size(); i++) {
      if (names.get(i).column().equals(column) && names.get(i).answers(name)) {
        NotPlain.unless(found < 0);
        found = i;
      }
    }
    return found;
  }

  List<String> columns() {
    List<String> columns = new ArrayList<>(names.size());
    names.forEach(name -> columns.add(name.column()));
    return columns;
  }

  /// The same rows as an item of FROM.
  static NamedRows of(
      RelNode node, String qualifier, List<String> columns, @Nullable TableDescriptor table) {
    List<Name> names = new ArrayList<>(columns.size());
    columns.forEach(column -> names.add(new Name(qualifier, column, table)));
    return new NamedRows(node, names);
  }
}
