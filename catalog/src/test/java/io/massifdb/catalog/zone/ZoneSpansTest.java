package io.massifdb.catalog.zone;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.catalog.descriptor.ZoneConfiguration;
import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.placement.SpanPlacements;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class ZoneSpansTest {
  private static final Owner OWNER = Owner.named("root");
  private static final DatabaseDescriptor DATABASE = new DatabaseDescriptor(5, "d", OWNER, 1);
  private static final CatalogSnapshot EMPTY =
      CatalogSnapshot.empty().with(DATABASE).with(new SchemaDescriptor(6, 5, "s", OWNER, 1));

  private static TableDescriptor table(long group, long id, ZoneConfiguration zone) {
    List<ColumnDescriptor> columns = List.of(ColumnDescriptor.of(1, "a", SqlType.TEXT, true));
    TableDescriptor table =
        TableDescriptor.table(id, 5, 6, "t" + id, columns, IndexDescriptor.NONE, OWNER);
    return table.withProperties(
        table.properties().withZone(zone).withTenancy(Tenancy.NONE.withGroupNumber(group)));
  }

  private static SpanPlacements spans(CatalogSnapshot catalog) {
    return ZoneSpans.of(catalog);
  }

  private static ZoneConfiguration replicas(int count) {
    return new ZoneConfiguration(count, null, null, null);
  }

  @Test
  void groupsThatArePlacedAsAWholeHaveBoundariesOnlyAtTheirEdges() {
    SpanPlacements placements =
        spans(
            EMPTY
                .with(table(900, 300, replicas(1)))
                .with(table(900, 400, replicas(1)))
                .with(table(70, 310, replicas(5)))
                .with(table(70, 410, replicas(5))));

    assertThat(placements.boundariesIn(GroupKeys.ALL))
        .containsExactly(
            GroupKeys.span(70).start(), GroupKeys.span(900).start(), GroupKeys.span(900).end());
    assertThat(placements.at(StorageId.of(70, 410).span().start()).replicas()).isEqualTo(5);
    assertThat(placements.at(StorageId.of(900, 300).span().start()).replicas()).isOne();
  }

  @Test
  void equalNeighboursJoinOnlyWhenAllNodesAgree() {
    CatalogSnapshot catalog =
        EMPTY.with(table(0, 300, replicas(5))).with(table(0, 310, replicas(5)));
    KeySpan both = StorageId.ungrouped(300).span().hull(StorageId.ungrouped(310).span());

    assertThat(ZoneSpans.of(catalog).boundariesIn(both)).isEmpty();
  }

  @Test
  void aTableWithAnotherPlacementDividesItsGroup() {
    SpanPlacements placements =
        spans(EMPTY.with(table(70, 300, replicas(5))).with(table(70, 400, replicas(7))));

    assertThat(placements.boundariesIn(GroupKeys.span(70)))
        .containsExactly(StorageId.of(70, 400).span().start());
  }

  @Test
  void aDroppedGroupLosesNoReplicasToTheDatabaseOfItsNeighbours() {
    SpanPlacements placements =
        spans(
            EMPTY
                .with(DATABASE.withZone(replicas(1)))
                .with(table(70, 300, ZoneConfiguration.INHERITED))
                .with(table(90, 310, ZoneConfiguration.INHERITED)));

    assertThat(List.of(2, 70, 80, 90, 900))
        .map(group -> placements.at(GroupKeys.span(group).start()).replicas())
        .containsExactly(3, 1, 3, 1, 3);
  }

  @Test
  void aDroppedGroupKeepsTheHistoryOfItsDatabase() {
    SpanPlacements placements =
        spans(
            EMPTY
                .with(DATABASE.withZone(new ZoneConfiguration(null, null, null, 7200)))
                .with(table(70, 300, ZoneConfiguration.INHERITED)));

    for (KeySpan dropped : List.of(GroupKeys.span(2), GroupKeys.span(900))) {
      assertThat(placements.gcTtl(dropped, Duration.ZERO)).isEqualTo(Duration.ofHours(2));
    }
  }
}
