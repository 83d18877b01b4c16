package io.massifdb.sqlengine.statement.ddl;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.ddl.role.Owners;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlfrontend.tree.Ddl;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/// Gives a refused DROP ROLE the DETAIL of PostgreSQL. It comes from `pg_shdepend` and
/// `pg_describe_object`, so it shows nothing that the user could not ask for.
final class RoleDependents {
  /// Names up to 100 objects of this database and shared ones, and counts those of other databases.
  private static final String QUERY =
      """
      WITH used AS MATERIALIZED (
        SELECT s.*, d.datname, s.dbid = 0 OR d.datname = pg_catalog.current_database() AS here
        FROM pg_catalog.pg_shdepend s LEFT JOIN pg_catalog.pg_database d ON d.oid = s.dbid
        WHERE s.refobjid = $1::pg_catalog.oid),
      lines (part, place, line) AS (
        SELECT 1, pg_catalog.row_number() OVER (ORDER BY objid, classid, objsubid, deptype),
          CASE deptype WHEN 'o' THEN 'owner of ' WHEN 'a' THEN 'privileges for ' ELSE 'target of ' END
            || pg_catalog.pg_describe_object(classid, objid, objsubid)
        FROM (SELECT * FROM used WHERE here ORDER BY objid, classid, objsubid, deptype LIMIT 100) u
        UNION ALL
        SELECT 2, dbid::pg_catalog.int8, pg_catalog.format(
          '%s object%s in database %s',
          pg_catalog.count(*), CASE WHEN pg_catalog.count(*) > 1 THEN 's' END, datname)
        FROM used WHERE NOT here GROUP BY dbid, datname
        UNION ALL
        SELECT 3, 0, pg_catalog.format(
          'and %s other object%s',
          pg_catalog.count(*) - 100, CASE WHEN pg_catalog.count(*) > 101 THEN 's' END)
        FROM used WHERE here HAVING pg_catalog.count(*) > 100)
      SELECT pg_catalog.string_agg(line, pg_catalog.chr(10) ORDER BY part, place) FROM lines
      """;

  private RoleDependents() {}

  /// Returns the error unchanged if it has another cause, or if `pg_shdepend` lacks the objects, as
  /// it does schedules, memberships and the large objects of other databases.
  static SqlException listedIn(
      SqlException error, Ddl.Drop statement, CatalogSnapshot catalog, PlanExecutor executor) {
    for (SqlIdentifier name : statement.names()) {
      RoleDescriptor role = catalog.role(name.names.getLast()).orElse(null);
      if (role != null
          && error.message().equals(Owners.stillNeeded(role).message())
          && executor.call(QUERY, List.of(SqlType.INT8), List.of(role.id()))
              instanceof String objects) {
        return error.withDetail(objects);
      }
    }
    return error;
  }
}
