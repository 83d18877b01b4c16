package io.massifdb.sqlengine.statement.ddl.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.sqlengine.TestTables;
import io.massifdb.sqlengine.transaction.SchemaWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IndexStatesTest {
  private final TableDescriptor bare = TestTables.table(20_000, "t");
  private final IndexDescriptor index = TestTables.index(2, "i");
  private final TableDescriptor indexed = bare.withIndex(index);
  private final List<SchemaWork> work = new ArrayList<>();

  @Test
  void aFilledIndexBecomesPublic() {
    IndexDescriptor fresh = index.withState(SchemaState.WRITE_ONLY);
    assertThat(IndexStates.isBeingBuilt(fresh)).isTrue();
    assertThat(IndexStates.published(bare.withIndex(fresh), fresh).indexes())
        .containsExactly(index);
  }

  @Test
  void anIndexSkipsTheStatesOnlyOnATableThatItsTransactionCreated() {
    SchemaChange change =
        SchemaChange.of(catalog(bare.withIndex(index.withState(SchemaState.DELETE_ONLY))))
            .with(new SchemaChange.NewIndex(bare.id(), index.id()));
    assertThat(indexes(IndexStates.publicWhereOwn(change, Set.of(bare.id()))))
        .containsExactly(index);
    assertThat(indexes(IndexStates.publicWhereOwn(change, Set.of())))
        .extracting(IndexDescriptor::state)
        .containsExactly(SchemaState.DELETE_ONLY);
  }

  @Test
  void aDroppedIndexFreesItsNameAndIsMaintainedForOlderTransactions() {
    IndexDescriptor kept = indexes(drop(catalog(indexed))).getFirst();
    assertThat(kept.id()).isEqualTo(index.id());
    assertThat(kept.state()).isEqualTo(SchemaState.WRITE_ONLY);
    assertThat(kept.name()).isNotEqualTo("i");
    assertThat(IndexStates.isRetired(kept)).isTrue();
    assertThat(IndexStates.isBeingBuilt(kept)).isFalse();
    assertThat(work)
        .containsExactly(
            new SchemaWork.RetireIndex(
                new SchemaChange.NewIndex(bare.id(), index.id()), "DROP INDEX i"));
  }

  @Test
  void anIndexOfAnUncommittedTableGoesAtOnce() {
    assertThat(indexes(drop(TestTables.EMPTY))).isEmpty();
    assertThat(work).isEmpty();
  }

  @Test
  void theOriginalServesWhileItsCopyIsBuilt() {
    TableDescriptor table = rebuilding();
    IndexDescriptor copy = table.findIndex(3).orElseThrow();
    assertThat(table.findIndex(2)).contains(index);
    assertThat(copy.state()).isEqualTo(SchemaState.DELETE_ONLY);
    assertThat(IndexStates.replacedBy(copy)).hasValue(2);
  }

  @Test
  void aFilledCopyTakesTheNameAndOidAndRetiresTheOriginal() {
    TableDescriptor table = rebuilding();
    TableDescriptor after = IndexStates.published(table, table.findIndex(3).orElseThrow());
    assertThat(after.findIndex(3)).contains(index.withId(3));
    IndexDescriptor original = after.findIndex(2).orElseThrow();
    assertThat(IndexStates.isRetired(original)).isTrue();
    assertThat(original.oid()).isNotEqualTo(index.oid());
  }

  @Test
  void aCopyWhoseOriginalWasDroppedNeverBecomesPublic() {
    TableDescriptor table = rebuilding().withoutIndex(2);
    assertThat(IndexStates.published(table, table.findIndex(3).orElseThrow()).indexes())
        .singleElement()
        .matches(IndexStates::isRetired);
  }

  private CatalogSnapshot drop(CatalogSnapshot committed) {
    CatalogSnapshot before = catalog(indexed);
    CatalogSnapshot after = before.with(indexed.withoutIndex(index.id()).withVersion(2));
    return IndexStates.retiring(committed, before, after, true, work, "DROP INDEX i");
  }

  /// A plain REINDEX gives the index a new id. The concurrent one is derived from that change.
  private TableDescriptor rebuilding() {
    SchemaChange plain =
        SchemaChange.of(catalog(bare.withIndex(index.withId(3))))
            .with(new SchemaChange.NewIndex(bare.id(), 3));
    return IndexStates.rebuiltBeside(catalog(indexed), plain, () -> 40_000)
        .catalog()
        .table(bare.id())
        .orElseThrow();
  }

  private static CatalogSnapshot catalog(TableDescriptor table) {
    return TestTables.EMPTY.with(table);
  }

  private List<IndexDescriptor> indexes(CatalogSnapshot catalog) {
    return catalog.table(bare.id()).orElseThrow().indexes();
  }
}
