package io.massifdb.ddl.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.TestCatalog;
import org.junit.jupiter.api.Test;

/// Which changes of a column must read or write the existing rows, and which only the descriptor.
class ColumnChangesTest {
  private final TestCatalog catalog = new TestCatalog("CREATE TABLE t (id int PRIMARY KEY, a int)");

  @Test
  void aColumnWithoutADefaultTouchesNoRow() {
    assertThat(catalog.run("ALTER TABLE t ADD b int").effects()).isEmpty();
    assertThat(column("b").missing()).isNull();
  }

  @Test
  void theDescriptorHoldsAConstantDefaultForExistingRows() {
    assertThat(catalog.run("ALTER TABLE t ADD b int NOT NULL DEFAULT 5").effects()).isEmpty();
    catalog.run("ALTER TABLE t ALTER b SET DEFAULT 6");
    assertThat(column("b").missing()).isEqualTo("5");
    assertThat(column("b").defaultSql()).startsWith("6");
  }

  @Test
  void aVolatileDefaultIsComputedForEachRow() {
    SchemaChange change = catalog.run("ALTER TABLE t ADD b float8 DEFAULT random()");
    assertThat(change.newDefaults())
        .extracting(SchemaChange.NewDefault::column)
        .containsExactly("b");
    assertThat(column("b").missing()).isNull();
  }

  @Test
  void notNullIsCheckedOnlyWhereARowMayViolateIt() {
    assertThat(catalog.run("ALTER TABLE t ADD b int NOT NULL").checks()).hasSize(1);
    assertThat(catalog.run("ALTER TABLE t ALTER a SET NOT NULL").checks())
        .extracting(SchemaChange.NewCheck::violated)
        .containsExactly("\"a\" IS NULL");
    assertThat(catalog.run("ALTER TABLE t ALTER a SET NOT NULL").checks()).isEmpty();
    assertThat(catalog.run("ALTER TABLE t ALTER a DROP NOT NULL").checks()).isEmpty();
    catalog.assertRefuses("ALTER TABLE t ALTER id DROP NOT NULL", "42P16", "is in a primary key");
  }

  /// Rows store their values under the column's id.
  @Test
  void aRenamedColumnKeepsItsIdAndANewOneNeverGetsThatOfADroppedOne() {
    int id = column("a").id();
    catalog.run("ALTER TABLE t RENAME a TO b");
    assertThat(column("b").id()).isEqualTo(id);
    catalog.run("ALTER TABLE t DROP b");
    catalog.run("ALTER TABLE t ADD b int");
    assertThat(column("b").id()).isGreaterThan(id);
  }

  private ColumnDescriptor column(String name) {
    return catalog.table("t").column(name).orElseThrow();
  }
}
