package io.massifdb.ddl.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.TestCatalog;
import org.junit.jupiter.api.Test;

class IndexDefinitionTest {
  private final TestCatalog catalog =
      new TestCatalog("CREATE TABLE t (id int PRIMARY KEY, a int, b text)");

  @Test
  void aNewIndexBeginsDeleteOnlyAndAsksForItsBackfill() {
    TableDescriptor before = catalog.table("t");
    SchemaChange change = catalog.run("CREATE UNIQUE INDEX i ON t (a)");

    TableDescriptor table = catalog.table("t");
    IndexDescriptor index = table.indexes().getFirst();
    assertThat(index.state()).isEqualTo(SchemaState.DELETE_ONLY);
    assertThat(table.publicIndexes()).doesNotContain(index);
    assertThat(table.version()).isGreaterThan(before.version());
    assertThat(change.effects()).containsExactly(new SchemaChange.NewIndex(table.id(), index.id()));
  }

  @Test
  void generatedNamesAreThoseOfPostgreSql() {
    catalog.run("CREATE INDEX ON t (a, b)");
    catalog.run("CREATE INDEX ON t (a, b)");
    assertThat(catalog.table("t").indexes())
        .extracting(IndexDescriptor::name)
        .containsExactly("t_a_b_idx", "t_a_b_idx1");
  }

  @Test
  void anIndexThatIsBeingBuiltHoldsItsName() {
    catalog.run("CREATE INDEX i ON t (a)");
    CatalogSnapshot before = catalog.snapshot();
    catalog.assertRefuses("CREATE INDEX i ON t (b)", "42P07", "\"i\" already exists");

    SchemaChange skipped = catalog.run("CREATE INDEX IF NOT EXISTS i ON t (b)");
    assertThat(skipped.catalog()).isSameAs(before);
    assertThat(skipped.newIndexes()).isEmpty();
    assertThat(skipped.notices()).hasSize(1);
  }

  @Test
  void aKeyCannotHaveAColumnThatItsOwnStatementDrops() {
    assertThatThrownBy(
            () -> catalog.run("ALTER TABLE t ADD CONSTRAINT u UNIQUE (a), DROP COLUMN a"))
        .hasMessageContaining("column \"a\" of relation \"t\" does not exist");
  }
}
