package io.massifdb.execution.write.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.execution.MapDataAccess;
import io.massifdb.execution.QueryHarness;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.planner.plan.Locking;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Two rows have one key in a unique index that is being built, and only one has its entry yet.
class UnfinishedUniqueIndexTest {
  private static final Object[] INDEXED = {1L, "same"};
  private static final Object[] UNINDEXED = {2L, "same"};

  private final MapDataAccess data = new MapDataAccess();
  private final TableDescriptor table = table();
  private final IndexLayout index = TableLayout.of(table, "").secondaries().getFirst();

  private static TableDescriptor table() {
    QueryHarness database = new QueryHarness();
    database.run("CREATE TABLE t (id bigint PRIMARY KEY, v text); CREATE UNIQUE INDEX i ON t (v)");
    return database.catalog().tables(1).getFirst();
  }

  private RowWriter writer(SchemaState state) {
    data.write(DataWrites.Kind.ROW, index.key(INDEXED), index.value(INDEXED));
    TableDescriptor building = table.withIndex(table.indexes().getFirst().withState(state));
    return new RowWriter(TableLayout.of(building, ""), data.access(), EvaluationContext.NONE);
  }

  private byte @Nullable [] entry() {
    return data.read(List.of(index.key(INDEXED)), Specs.check(Locking.NONE)).value();
  }

  private static void update(RowWriter writer, Object[] row, Object... changed) {
    writer.removeOld(row, changed);
    writer.addNew(row, changed);
    writer.flush();
  }

  @ParameterizedTest
  @EnumSource(names = {"DELETE_ONLY", "WRITE_ONLY"})
  void aDeleteRemovesOnlyItsOwnEntry(SchemaState state) {
    RowWriter writer = writer(state);
    writer.delete(UNINDEXED);
    assertThat(entry()).isEqualTo(index.value(INDEXED));
    writer.delete(INDEXED);
    assertThat(entry()).isNull();
  }

  @ParameterizedTest
  @EnumSource(names = {"DELETE_ONLY", "WRITE_ONLY"})
  void anUpdateToAnotherKeyLeavesTheOtherEntry(SchemaState state) {
    update(writer(state), UNINDEXED, 2L, "other");
    assertThat(entry()).isEqualTo(index.value(INDEXED));
  }

  @Test
  void anUpdateThatKeepsTheKeyDoesNotOverwriteTheOtherEntry() {
    RowWriter writer = writer(SchemaState.WRITE_ONLY);
    assertThatThrownBy(() -> update(writer, UNINDEXED, 3L, "same"))
        .hasMessageContaining("duplicate key");
    assertThat(entry()).isEqualTo(index.value(INDEXED));
  }
}
