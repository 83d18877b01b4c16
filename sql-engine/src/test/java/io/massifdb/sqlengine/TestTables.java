package io.massifdb.sqlengine;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import java.util.List;

/// Makes catalogs from descriptors, for the tests that need no session.
public final class TestTables {
  public static final CatalogSnapshot EMPTY =
      CatalogSnapshot.empty()
          .with(new DatabaseDescriptor(1, "test", Owner.named("postgres"), 1))
          .with(new SchemaDescriptor(2, 1, "public", Owner.named("postgres"), 1));

  private TestTables() {}

  /// A table `(id int PRIMARY KEY, a int)` in the schema `public`.
  public static TableDescriptor table(long id, String name) {
    return TableDescriptor.table(
        id,
        1,
        2,
        name,
        List.of(
            ColumnDescriptor.of(1, "id", SqlType.INT4, false),
            ColumnDescriptor.of(2, "a", SqlType.INT4, true)),
        new IndexDescriptor(
            1,
            id + 100,
            name + "_pkey",
            true,
            List.of(IndexColumn.ascending(1)),
            List.of(),
            SchemaState.PUBLIC,
            true,
            null),
        Owner.named("postgres"));
  }

  /// A public index of the column `a`.
  public static IndexDescriptor index(int id, String name) {
    return new IndexDescriptor(
        id,
        30_000L + id,
        name,
        false,
        List.of(IndexColumn.ascending(2)),
        List.of(),
        SchemaState.PUBLIC,
        false,
        null);
  }
}
