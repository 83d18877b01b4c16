package io.massifdb.backup.restore.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What a catalog holds only for a moment: unfinished indexes, and users of temporary tables.
class SelectionTest {
  private static final long DATABASE = 20_000;
  private static final long SCHEMA = 20_001;
  private static final long TEMPORARY = 20_999;
  private static final List<ColumnDescriptor> COLUMNS =
      List.of(ColumnDescriptor.of(1, "a", SqlType.INT4, false));

  private static IndexDescriptor index(int id, SchemaState state) {
    return new IndexDescriptor(
        id,
        20_100 + id,
        "i" + id,
        id == 1,
        List.of(new IndexColumn(1, false, false)),
        List.of(),
        state,
        false,
        null);
  }

  private static TableDescriptor table() {
    return TableDescriptor.table(
        20_002,
        DATABASE,
        SCHEMA,
        "t",
        COLUMNS,
        index(1, SchemaState.PUBLIC),
        Owner.named("massif"));
  }

  private static TableDescriptor view(long id, String name, long over) {
    String query = StoredText.resolved("SELECT 1 FROM " + StoredText.relation(over));
    return TableDescriptor.view(id, DATABASE, SCHEMA, name, COLUMNS, query, Owner.named("massif"));
  }

  private static Selection select(Relation... relations) {
    return Selection.of(
        CatalogSnapshot.of(
            1,
            List.of(new DatabaseDescriptor(DATABASE, "d", Owner.named("massif"), 1)),
            List.of(new SchemaDescriptor(SCHEMA, DATABASE, "public", Owner.named("massif"), 1)),
            List.of(relations),
            List.of()),
        new RestoreRequest(BackupScope.CLUSTER, null, Set.of(), "massif"));
  }

  @Test
  void anIndexThatIsBeingBuiltIsLeftOut() {
    Selection selection =
        select(
            table()
                .withIndex(index(2, SchemaState.PUBLIC))
                .withIndex(index(3, SchemaState.WRITE_ONLY)));
    assertThat(selection.storedTables().getFirst().indexes())
        .extracting(IndexDescriptor::name)
        .containsExactly("i2");
    assertThat(selection.remarks()).singleElement().asString().contains("\"i3\"");
  }

  @Test
  void whatNeedsATemporaryObjectIsLeftOut() {
    String draws = StoredText.resolved("nextval(" + StoredText.oid(TEMPORARY) + "::regclass)");
    Selection selection =
        select(
            table().withColumn(1, it -> it.withDefault(draws)),
            view(20_003, "outer", 20_004),
            view(20_004, "inner", TEMPORARY),
            view(20_005, "sound", 20_002));
    assertThat(selection.chosen().relations())
        .extracting(Relation::name)
        .containsExactly("t", "sound");
    assertThat(selection.storedTables().getFirst().column(1).defaultSql()).isNull();
    assertThat(selection.remarks()).hasSize(3);
  }
}
