package io.massifdb.sqlengine.statement.plpgsql;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.query.RelationLookup;
import io.massifdb.sqlfrontend.plpgsql.Place;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.List;
import java.util.Optional;

/// Looks up the types of declarations.
record DeclaredTypes(PlEnvironment runtime) {
  SqlType resolve(Variable variable) {
    return resolve(variable, variable.type());
  }

  SqlType collated(SqlType type, List<String> collation) {
    Collation named = Collation.named(collation);
    SqlType found = inCatalog(type.withCollation(named));
    return BuiltInCollations.listedName(named.name()).isEmpty()
        ? found
        : CollationDerivation.apply(named, found);
  }

  /// Resolves a type that is derived from that of another variable of the call.
  SqlType inCall(Variable.Type said, Frame frame) {
    return switch (said) {
      case Variable.Type.OfVariable(Place other) -> frame.declaredType(other);
      case Variable.Type.Collated it -> collated(inCall(it.type(), frame), it.collation());
      case Variable.Type.ArrayOf it -> array(inCall(it.element(), frame));
      default -> throw new AssertionError("not the type of another variable: " + said);
    };
  }

  private static SqlType array(SqlType element) {
    if (element.equals(SqlType.RECORD)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "a variable cannot have pseudo-type record[]");
    }
    return element.isArray() ? element : SqlType.array(element);
  }

  private SqlType resolve(Variable variable, Variable.Type said) {
    SqlType type =
        switch (said) {
          case Variable.Type.Named(SqlType named) -> inCatalog(named);
          case Variable.Type.OfRow(List<String> table) -> row(table);
          case Variable.Type.OfColumn(List<String> table, String column) -> column(table, column);
          case Variable.Type.Collated it -> collated(resolve(variable, it.type()), it.collation());
          case Variable.Type.ArrayOf it -> array(resolve(variable, it.element()));
          case Variable.Type.Given _, Variable.Type.OfVariable _ ->
              throw new AssertionError("a call says the type of " + variable.name());
        };
    if (type.kind().isPolymorphic()
        || type.kind() == TypeKind.VOID
        || type.kind() == TypeKind.EVENT_TRIGGER
        || type.kind() == TypeKind.TRIGGER) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "variable \"" + variable.name() + "\" has pseudo-type " + type.displayName());
    }
    return type;
  }

  private SqlType inCatalog(SqlType type) {
    SessionContext session = runtime.session();
    return CatalogTypes.resolve(
        type, session.searchPath().order(), ListedRelations.ALL, session.user().rights());
  }

  private SqlType row(List<String> name) {
    SessionContext session = runtime.session();
    SearchOrder order = session.searchPath().order();
    Optional<SystemRelation> system =
        RelationLookup.find(name, order, ListedRelations.ALL).map(RelationLookup.Found::system);
    if (system.isPresent()) {
      return SqlType.row(system.get().namedRowType());
    }
    if (order.type(name).isPresent()) {
      return inCatalog(SqlType.named(name));
    }
    // A sequence has no type of its own.
    String quoted = String.join(".", Each.map(name, it -> '"' + it.replace("\"", "\"\"") + '"'));
    return Statements.rowType(
        runtime.executor().plans().of("TABLE " + quoted, List.of()).columns());
  }

  private SqlType column(List<String> table, String column) {
    RowType row = row(table).row();
    int index = row == null ? -1 : row.indexOf(column);
    if (row == null || index < 0) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "invalid type name \"" + String.join(".", table) + "." + column + "%TYPE\"");
    }
    SqlType type = row.fields().get(index).type();
    return runtime
        .catalogView()
        .catalog()
        .table(row.isOfTable() ? row.oid() : 0)
        .flatMap(it -> it.column(column))
        .filter(it -> !it.codePointCollation().isEmpty())
        .map(ColumnDescriptor::declaredType)
        .orElse(type);
  }
}
