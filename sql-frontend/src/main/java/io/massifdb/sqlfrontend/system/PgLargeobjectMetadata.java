package io.massifdb.sqlfrontend.system;

/// `pg_catalog.pg_largeobject_metadata`: the large objects of the database, from which pg_dump
/// knows them.
final class PgLargeobjectMetadata extends ListedTable {
  PgLargeobjectMetadata() {
    super("pg_largeobject_metadata");
  }

  @Override
  void fill(RowSet rows, DatabaseView database) {
    for (SystemState.LargeObject object : database.state().largeObjects()) {
      rows.add().set("oid", object.oid()).set("lomowner", database.roleOid(object.owner()));
    }
  }
}
