package io.massifdb.sqlengine.schemachange;

import io.massifdb.catalog.CatalogExtensions;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.Names;
import io.massifdb.expression.Expression;
import io.massifdb.expression.eval.EvaluationContext;
import io.massifdb.expression.extension.Extension;
import io.massifdb.expression.text.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.execution.InternalExecutor;
import io.massifdb.sqlengine.plancache.StatementPlanner;
import io.massifdb.sqlengine.session.SessionContext;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlfrontend.bind.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What DDL asks of the planner, under the catalog and the search path of a session. */
record DdlValues(
    SessionContext session,
    SessionTransaction transaction,
    StatementPlanner planner,
    InternalExecutor ownStatements)
    implements DdlContext.ValueReader {
  @Override
  public @Nullable String text(String sql, SqlType type) {

    Object value =
        ownStatements.value(
            "SELECT CAST((" + sql + ") AS " + name(type) + ")", transaction.catalog());
    return value == null ? null : TextFormat.format(value, type, EvaluationContext.NONE);
  }

  /** It means the type whatever the search path is. */
  private String name(SqlType type) {
    CatalogSnapshot catalog = transaction.catalog();
    if (type.user() != null) {
      return catalog
          .relation(type.catalogOid())
          .map(it -> StoredText.relation(it.id()))
          .orElse(type.sqlName());
    }
    if (type.isArray()) {
      return name(type.declaredElement()) + "[]";
    }
    Extension owner = Extension.of(type);
    return owner == null
        ? type.sqlName()
        : new CatalogExtensions(catalog, session.databaseId()).qualifier(owner, List.of())
            + type.sqlName();
  }

  @Override
  public SqlType type(String sql, TableDescriptor table) {
    // The table may be one that this very statement makes.
    CatalogSnapshot catalog = transaction.catalog().with(table);
    String query = "SELECT (" + sql + ") FROM " + Names.qualified(table, catalog);
    return storable(ownStatements.types(query, catalog)).getFirst().withoutModifiers();
  }

  @Override
  public Expression condition(String sql, SqlType type) {
    return planner.condition(
        sql, type, transaction.catalog(), session.databaseId(), session.searchPath().all());
  }

  @Override
  public Deparser deparser(CatalogSnapshot catalog) {
    return new Deparser(
        BindContext.of(catalog, session.databaseId(), session.searchPath().all()),
        ownStatements.evaluation());
  }

  /** A column of unknown type is stored as text. */
  static List<SqlType> storable(List<SqlType> types) {
    return types.stream().map(type -> type.equals(SqlType.UNKNOWN) ? SqlType.TEXT : type).toList();
  }
}
