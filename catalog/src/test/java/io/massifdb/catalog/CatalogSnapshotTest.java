package io.massifdb.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CatalogSnapshotTest {
  private static TableDescriptor view(long id, long schemaId, String name) {
    return TableDescriptor.view(
        id,
        5,
        schemaId,
        name,
        List.of(ColumnDescriptor.of(1, "a", SqlType.TEXT, true)),
        "select 1",
        Owner.named("root"));
  }

  @Test
  void theSearchPathDecidesWhichOfTwoEqualNamesIsMeant() {
    CatalogSnapshot catalog =
        CatalogSnapshot.empty()
            .with(new DatabaseDescriptor(5, "db", Owner.named("root"), 1))
            .with(new SchemaDescriptor(100, 5, "a", Owner.named("root"), 1))
            .with(new SchemaDescriptor(101, 5, "b", Owner.named("root"), 1))
            .with(view(1, 100, "v"))
            .with(view(2, 101, "v"));
    assertThat(catalog.table(5, List.of("a", "b"), "v")).map(TableDescriptor::id).contains(1L);
    assertThat(catalog.table(5, List.of("b", "a"), "v")).map(TableDescriptor::id).contains(2L);
    assertThat(catalog.table(5, List.of("nosuch", "b"), "v")).map(TableDescriptor::id).contains(2L);
    assertThat(catalog.table(6, List.of("a"), "v")).isEmpty();
  }

  @Test
  void namesFollowTheirObjectsThroughASwap() {
    CatalogSnapshot before =
        CatalogSnapshot.empty()
            .with(new SchemaDescriptor(100, 5, "a", Owner.named("root"), 1))
            .with(view(1, 100, "v"))
            .with(view(2, 100, "w"));
    CatalogSnapshot after = before.with(view(1, 100, "w")).with(view(2, 100, "v"));

    assertThat(after.table(5, "a", "v")).map(TableDescriptor::id).contains(2L);
    assertThat(after.table(5, "a", "w")).map(TableDescriptor::id).contains(1L);
    assertThat(after.relationsIn(100)).containsExactly(view(1, 100, "w"), view(2, 100, "v"));
    assertThat(after.with(view(1, 100, "v")).changesSince(before))
        .containsExactly(new DescriptorChange(view(2, 100, "w"), view(2, 100, "v")));
  }

  @Test
  void readsAreInvalidatedOnlyByWhatTheyLookedUp() {
    CatalogReads reads = new CatalogReads();
    CatalogSnapshot catalog =
        CatalogSnapshot.empty()
            .with(new SchemaDescriptor(100, 5, "a", Owner.named("root"), 1))
            .with(view(1, 100, "read"))
            .with(view(2, 100, "taken"))
            .recording(reads)
            .with(view(3, 100, "own"));
    assertThat(catalog.table(5, "a", "read")).isPresent();
    assertThat(catalog.table(5, "a", "absent")).isEmpty();
    assertThat(catalog.holderOfName(100, "taken")).isPresent();
    assertThat(catalog.relations()).hasSize(3);

    assertThat(
            List.of(
                new DescriptorChange(
                    view(1, 100, "read"), view(1, 100, "read").withOwner(Owner.named("ann"))),
                new DescriptorChange(null, view(4, 100, "absent")),
                new DescriptorChange(view(2, 100, "taken"), null)))
        .allMatch(reads::areInvalidatedBy);
    assertThat(
            List.of(
                new DescriptorChange(
                    view(2, 100, "taken"), view(2, 100, "taken").withOwner(Owner.named("ann"))),
                new DescriptorChange(null, view(4, 100, "other")),
                new DescriptorChange(null, view(4, 101, "absent"))))
        .noneMatch(reads::areInvalidatedBy);
  }

  @Test
  void aChangeLeavesTheSnapshotBeforeAsItWas() {
    CatalogSnapshot before =
        CatalogSnapshot.empty()
            .with(new SchemaDescriptor(100, 5, "a", Owner.named("root"), 1))
            .with(view(1, 100, "v"));
    CatalogSnapshot after = before.withoutRelation(1).withVersion(7);
    assertThat(before.table(5, "a", "v")).isPresent();
    assertThat(after.table(5, "a", "v")).isEmpty();
    assertThat(after.version()).isEqualTo(7);
    assertThat(before.with(view(1, 100, "w")).table(5, "a", "v")).isEmpty();
  }
}
