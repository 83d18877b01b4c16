package io.massifdb.systemcatalog.function;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.pgcatalog.PgDatabase;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `pg_relation_size` and the other size functions, in uncompressed bytes of one replica. An oid
/// that names no relation gives NULL, as in PostgreSQL.
final class SizeFunctions {
  private final DatabaseView database;
  private final PrivilegeFunctions privileges;

  SizeFunctions(DatabaseView database, PrivilegeFunctions privileges) {
    this.database = database;
    this.privileges = privileges;
  }

  @Nullable Long fork(long oid, String fork) {
    return switch (fork) {
      case "main" -> relation(oid);
      case "fsm", "vm", "init" -> nothingStored(oid);
      default -> throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid fork name");
    };
  }

  /// The rows of a table or the entries of an index. The primary index holds the rows, so it counts
  /// as the table.
  @Nullable Long relation(long oid) {
    TableDescriptor table = database.table(oid).orElse(null);
    if (table != null) {
      return table.isView() ? 0 : bytes(table, List.of(table.primary()));
    }
    TableIndex index = database.index(oid).orElse(null);
    if (index == null || index.index().id() == index.table().primary().id()) {
      return nothingStored(oid);
    }
    return bytes(index.table(), List.of(index.index()));
  }

  @Nullable Long indexes(long oid) {
    TableDescriptor table = database.table(oid).orElse(null);
    return table == null ? nothingStored(oid) : Long.valueOf(bytes(table, table.indexes()));
  }

  @Nullable Long total(long oid) {
    TableDescriptor table = database.table(oid).orElse(null);
    return table == null ? relation(oid) : Long.valueOf(bytes(table, table.allIndexes()));
  }

  /// All data is in `pg_default`. Like `pg_database_size`, this needs CONNECT or
  /// `pg_read_all_stats`.
  @Nullable Long tablespace(long oid) {
    return oid == PgDatabase.DEFAULT_TABLESPACE
        ? (Long) database.catalog().databases().stream().mapToLong(it -> database(it.id())).sum()
        : null;
  }

  @Nullable Long tablespace(String name, CatalogRows rows) {
    for (CatalogRows.Row row : rows.all("pg_tablespace")) {
      if (row.text("spcname").equals(name)) {
        return tablespace(row.number("oid"));
      }
    }
    throw new SqlException(SqlState.UNDEFINED_OBJECT, "tablespace \"" + name + "\" does not exist");
  }

  long database(String name) {
    return bytes(
        database.catalog().database(name),
        SqlState.INVALID_CATALOG_NAME,
        "database \"" + name + "\" does not exist");
  }

  long database(long oid) {
    return bytes(
        database.catalog().database(oid),
        SqlState.UNDEFINED_OBJECT,
        "database with OID " + oid + " does not exist");
  }

  private long bytes(Optional<DatabaseDescriptor> found, SqlState ifAbsent, String message) {
    DatabaseDescriptor measured = found.orElseThrow(() -> new SqlException(ifAbsent, message));
    List<@Nullable Object> connect = List.of(measured.id(), "CONNECT");
    if (!database.context().rights().has(PredefinedRole.READ_ALL_STATS)
        && !Boolean.TRUE.equals(privileges.call("has_database_privilege", connect))) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for database " + measured.name());
    }
    return database.catalog().tables(measured.id()).stream()
        .mapToLong(table -> bytes(table, table.allIndexes()))
        .sum();
  }

  private long bytes(TableDescriptor table, List<IndexDescriptor> indexes) {
    return indexes.stream().mapToLong(index -> database.state().sizeBytes(table, index)).sum();
  }

  private @Nullable Long nothingStored(long oid) {
    return database.relation(oid).map(_ -> 0L).orElse(null);
  }
}
