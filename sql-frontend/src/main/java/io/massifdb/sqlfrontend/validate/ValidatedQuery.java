package io.massifdb.sqlfrontend.validate;

import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.validate.SqlValidator;

/// A query that passed the validator. Confined to one thread: {@link RelConversion#toRel} uses it
/// up.
///
/// @param columns names and types of the result as the client sees them
/// @param parameterTypes the type of `$1`, `$2` ...: given or inferred
/// @param relations the tables and views that were looked up, once each; a plan stays valid as long
///   as their versions do
public record ValidatedQuery(
    Form form,
    RelDataType rowType,
    List<Column> columns,
    List<SqlType> parameterTypes,
    List<Relation> relations,
    ValidationContext context) {

  public ValidatedQuery {
    columns = List.copyOf(columns);
    parameterTypes = List.copyOf(parameterTypes);
    relations = List.copyOf(relations);
  }

  /// With all names qualified; of a query that was validated in a context without cluster.
  SqlNode tree() {
    return ((Tree) form).node();
  }

  /// A result column.
  ///
  /// @param tableId the table whose column this is, unchanged; 0 for expressions
  /// @param columnId that column's id; 0 for expressions
  public record Column(String name, SqlType type, long tableId, int columnId) {}

  /// How far the query has come on its way to algebra.
  public sealed interface Form {}

  /// As Calcite's validator left it.
  record Tree(SqlNode node, SqlValidator validator) implements Form {}

  /// As [DirectBinder] made it.
  record Algebra(RelNode rows) implements Form {}
}
