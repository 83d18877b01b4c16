package io.massifdb.server.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.InMemoryEntries;
import io.massifdb.sqlfrontend.catalog.SequenceDescriptor;
import io.massifdb.sqlfrontend.catalog.SequencePosition;
import org.junit.jupiter.api.Test;

/** {@link InMemoryEntries} knows plain compare-and-set only, like an older leaseholder. */
class SequenceStoreTest {
  private static final SequenceDescriptor SEQUENCE =
      SequenceDescriptor.ascending(7, 1, 1, "s", "o");

  private final InMemoryEntries range = new InMemoryEntries();
  private int requests;
  private final MetaEntries entries =
      new MetaEntries((transaction, batch, budget) -> {
        requests++;
        return range.send(transaction, batch, budget);
      });
  private final SequenceStore here = new SequenceStore(entries);
  private final SequenceStore there = new SequenceStore(entries);

  @Test
  void aMillionValuesTakeFewRequestsAndLeaveNoGap() {
    SequenceReservations statement = new SequenceReservations(here);
    for (int i = 0; i < 1_000_000; i++) {
      statement.next(SEQUENCE, 1024);
    }
    statement.statementEnded();

    assertThat(requests).isLessThan(30);
    assertThat(there.reserve(SEQUENCE, 1, 1).next()).isEqualTo(1_000_001);
  }

  @Test
  void unusedValuesAreNotReturnedOverASetvalToTheSameNumber() {
    SequenceBlock block = here.reserve(SEQUENCE, 100, 100);
    block.next();
    there.set(SEQUENCE, new SequencePosition(100, true));
    here.release(block);

    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(101);
  }

  @Test
  void entriesOfOlderNodesAreReadAndStayReadableToThem() {
    entries.put(CatalogKeys.sequence(7), CatalogKeys.longBytes(0));
    assertThat(here.position(SEQUENCE)).isEqualTo(new SequencePosition(1, false));
    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(1);

    entries.put(CatalogKeys.sequence(7), CatalogKeys.longBytes(256));
    assertThat(here.reserve(SEQUENCE, 1, 1).next()).isEqualTo(257);

    here.set(SEQUENCE, new SequencePosition(500, false));
    assertThat(entries.get(CatalogKeys.sequence(7))).startsWith(CatalogKeys.longBytes(499));
  }
}
