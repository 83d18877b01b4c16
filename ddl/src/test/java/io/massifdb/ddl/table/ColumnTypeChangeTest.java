package io.massifdb.ddl.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.TestCatalog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnTypeChangeTest {
  private final TestCatalog catalog =
      new TestCatalog("CREATE TABLE t (id int PRIMARY KEY, v varchar(10), n int UNIQUE)");

  @ParameterizedTest
  @ValueSource(strings = {"varchar(20)", "text"})
  void aTypeThatReadsTheOldBytesChangesOnlyTheDescriptor(String type) {
    ColumnDescriptor old = column("v");
    assertThat(catalog.run("ALTER TABLE t ALTER v TYPE " + type).effects()).isEmpty();
    assertThat(column("v").id()).isEqualTo(old.id());
    assertThat(column("v").type()).isNotEqualTo(old.type());
  }

  @Test
  void aShorterTypeMustSeeEveryValue() {
    assertThat(catalog.run("ALTER TABLE t ALTER v TYPE varchar(5)").newValues()).hasSize(1);
  }

  @Test
  void otherwiseANewColumnTakesTheNameAndItsIndexIsRebuilt() {
    ColumnDescriptor old = column("n");
    int oldIndex = catalog.table("t").indexes().getFirst().id();
    SchemaChange change = catalog.run("ALTER TABLE t ALTER n TYPE text");

    assertThat(column("n").id()).isNotEqualTo(old.id());
    assertThat(change.newValues()).extracting(it -> it.old().id()).containsExactly(old.id());
    IndexDescriptor index = catalog.table("t").indexes().getFirst();
    assertThat(index.id()).isNotEqualTo(oldIndex);
    assertThat(index.columnIds()).containsExactly(column("n").id());
    assertThat(change.newIndexes())
        .extracting(SchemaChange.NewIndex::indexId)
        .containsExactly(index.id());
  }

  @Test
  void aNewTypeOfTheKeyRewritesTheTable() {
    assertThat(catalog.run("ALTER TABLE t ALTER id TYPE text").rewrites()).hasSize(1);
  }

  @Test
  void aConversionWithoutAnAssignmentCastNeedsUsing() {
    catalog.assertRefuses(
        "ALTER TABLE t ALTER v TYPE int", "42804", "cannot be cast automatically");
  }

  private ColumnDescriptor column(String name) {
    return catalog.table("t").column(name).orElseThrow();
  }
}
