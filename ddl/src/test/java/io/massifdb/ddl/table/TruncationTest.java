package io.massifdb.ddl.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.ddl.TestCatalog;
import java.util.List;
import org.junit.jupiter.api.Test;

class TruncationTest {
  private final TestCatalog catalog =
      new TestCatalog("CREATE TABLE t (id int PRIMARY KEY, a int UNIQUE)");

  @Test
  void everyIndexGetsAnIdUnderWhichNothingIsStored() {
    List<Integer> before = indexIds("t");
    catalog.run("TRUNCATE t");
    assertThat(indexIds("t"))
        .hasSize(2)
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(before);
  }

  @Test
  void aTableWhoseIndexIsBeingBuiltCannotBeEmptied() {
    catalog.run("CREATE INDEX ON t (a)");
    catalog.assertRefuses("TRUNCATE t", "55006", "\"t\"");
  }

  @Test
  void aReferencedTableIsEmptiedOnlyWithThoseThatReferToIt() {
    catalog.run("CREATE TABLE child (id int PRIMARY KEY REFERENCES t)");
    List<Integer> before = indexIds("child");
    catalog.assertRefuses("TRUNCATE t", "0A000", "referenced in a foreign key");
    catalog.run("TRUNCATE t CASCADE");
    assertThat(indexIds("child")).doesNotContainAnyElementsOf(before);
  }

  private List<Integer> indexIds(String table) {
    return catalog.table(table).allIndexes().stream().map(IndexDescriptor::id).toList();
  }
}
