package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_operator`: the operators of the function library, and those of users.
public final class PgOperator extends CatalogTable {
  public static final long OID = RoutineRows.PG_OPERATOR;

  public PgOperator() {
    super("pg_operator", 0, SystemKey.oid("oid"));
  }

  @Override
  protected void fillBuiltIn(RowSet rows) {
    for (FunctionCatalog.OperatorEntry entry : FunctionCatalog.operators()) {
      rows.add()
          .set("oid", entry.oid())
          .set("oprname", entry.name())
          .set("oprnamespace", SystemSchemas.PG_CATALOG_OID)
          .set("oprowner", DatabaseView.BOOTSTRAP_ROLE)
          .set("oprkind", entry.left() == 0 ? "l" : "b")
          .set("oprcanmerge", entry.canMerge())
          .set("oprcanhash", entry.canHash())
          .set("oprleft", entry.left())
          .set("oprright", entry.right())
          .set("oprresult", entry.result())
          .set("oprcom", entry.commutator())
          .set("oprnegate", entry.negator())
          .set("oprcode", entry.function());
    }
  }

  @Override
  protected List<List<@Nullable Object>> inDatabase(
      List<List<@Nullable Object>> builtInRows, DatabaseView database) {
    return new ExtensionCatalog(database)
        .placed(builtInRows, ordinal("oprnamespace"), ExtensionCatalog::ownerOfOperator);
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RoutineDescriptor operator :
        Each.filter(rows.wantedRoutines(database), RoutineDescriptor::isOperator)) {
      List<SqlType> operands = operator.inputTypes();
      rows.add()
          .set("oid", operator.id())
          .set("oprname", operator.name())
          .set("oprnamespace", operator.schemaId())
          .set("oprowner", database.roleOid(operator.owner()))
          .set("oprkind", operands.size() == 1 ? "l" : "b")
          .set("oprleft", operands.size() == 1 ? 0 : operands.getFirst().catalogOid())
          .set("oprright", operands.getLast().catalogOid())
          .set("oprresult", operator.result().catalogOid())
          .set(
              "oprcode",
              operator.functionId() != 0
                  ? operator.functionId()
                  : FunctionCatalog.oid(operator.body().source(), operands));
    }
  }
}
