package io.massifdb.ddl.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.junit.jupiter.api.Test;

class DroppedPrefixesTest {
  private static IndexDescriptor index(int id, String name) {
    return new IndexDescriptor(
        id,
        1000 + id,
        name,
        false,
        List.<IndexColumn>of(),
        List.of(),
        SchemaState.PUBLIC,
        false,
        null);
  }

  private static TableDescriptor table(long id) {
    return TableDescriptor.table(
        id,
        5,
        100,
        "t" + id,
        List.of(ColumnDescriptor.of(1, "a", SqlType.TEXT, true)),
        index(1, "pk" + id),
        Owner.named("root"));
  }

  private static final CatalogSnapshot BEFORE =
      CatalogSnapshot.empty()
          .with(new SchemaDescriptor(100, 5, "a", Owner.named("root"), 1))
          .with(table(300).withIndex(index(2, "i")))
          .with(table(301));

  @Test
  void whatStaysIsNotDropped() {
    assertThat(DroppedKeys.prefixesBetween(BEFORE, BEFORE)).isEmpty();
    CatalogSnapshot renamed = BEFORE.with(table(300).withIndex(index(2, "i")).withName("other"));
    assertThat(DroppedKeys.prefixesBetween(BEFORE, renamed)).isEmpty();
    assertThat(DroppedKeys.prefixesBetween(BEFORE, BEFORE.with(table(302)))).isEmpty();
  }

  @Test
  void aTableGoesWithItsIndexesAndAnIndexAlone() {
    assertThat(DroppedKeys.prefixesBetween(BEFORE, BEFORE.withoutRelation(300)))
        .containsExactly(KeyCodec.tablePrefix(StorageId.ungrouped(300)));
    assertThat(DroppedKeys.prefixesBetween(BEFORE, BEFORE.with(table(300))))
        .containsExactly(KeyCodec.indexPrefix(StorageId.ungrouped(300), 2));
  }
}
