package io.massifdb.sqlfrontend.system.pgcatalog;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.system.DatabaseView;
import io.massifdb.sqlfrontend.system.FunctionCatalog;
import io.massifdb.sqlfrontend.system.ListedTable;
import io.massifdb.sqlfrontend.system.RowSet;
import io.massifdb.sqlfrontend.system.extension.ExtensionCatalog;
import io.massifdb.sqlfrontend.system.routine.RoutineRows;
import java.util.List;

/// `pg_catalog.pg_operator`: the operators of the function library, and those of users.
public final class PgOperator extends ListedTable {
  public static final long OID = 2617;

  public PgOperator() {
    super("pg_operator");
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    ExtensionCatalog extensions = new ExtensionCatalog(database);
    for (FunctionCatalog.OperatorEntry entry : FunctionCatalog.operators()) {
      long schema = extensions.namespace(ExtensionCatalog.owner(entry));
      if (schema == 0) {
        continue;
      }
      rows.add()
          .set("oid", entry.oid())
          .set("oprname", entry.name())
          .set("oprnamespace", schema)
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
    for (RoutineDescriptor operator :
        Each.filter(RoutineRows.withOperators(database), RoutineDescriptor::isOperator)) {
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
          .set("oprcode", operator.functionId());
    }
  }
}
