package io.massifdb.ddl.lease;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.lease.CatalogLeaseRegistry.Fence;
import io.massifdb.ddl.lease.CatalogLeaseRegistry.Previous;
import io.massifdb.ddl.lease.CatalogLeaseRegistry.Touch;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CatalogLeaseRegistryTest {
  private static final long TABLE = 100;
  private static final long OTHER = 101;
  private static final Set<Long> TABLES = Set.of(TABLE);
  private static final Timestamp NOW = Timestamp.ofMillis(1_000);
  private static final Timestamp END = Timestamp.ofMillis(11_000);
  private static final long FAR = Long.MAX_VALUE / 2;

  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final VirtualClock clock =
      new VirtualClock(timeline, new SimulatedScheduler(timeline, "node"));
  private final CatalogLeaseRegistry book = new CatalogLeaseRegistry(clock);

  @BeforeEach
  void begin() {
    book.install(catalog(1, 2));
    book.renewed(END, FAR, Previous.EXPIRED);
  }

  private static CatalogSnapshot catalog(long version, int columns) {
    return CatalogSnapshot.of(
        version, List.of(), List.of(), List.of(table(TABLE, columns), table(OTHER, 2)), List.of());
  }

  private static TableDescriptor table(long id, int columns) {
    List<ColumnDescriptor> all = new java.util.ArrayList<>();
    for (int i = 1; i <= columns; i++) {
      all.add(ColumnDescriptor.of(i, "c" + i, SqlType.INT4, true));
    }
    IndexDescriptor primary =
        new IndexDescriptor(
            1,
            id + 1000,
            "k" + id,
            true,
            List.of(IndexColumn.ascending(1)),
            List.of(),
            SchemaState.PUBLIC,
            true,
            null);
    return TableDescriptor.table(id, 1, 1, "t" + id, all, primary, Owner.named("massif"));
  }

  private CatalogLease lease() {
    return requireNonNull(book.tryAcquire());
  }

  private boolean isIdle(long olderThan, Timestamp now) throws InterruptedException {
    return book.awaitIdle(TABLES, olderThan, null, now, END, Duration.ofMillis(1));
  }

  @Test
  void aChangeWaitsForWhoUsesItsTablesOnly() throws InterruptedException {
    CatalogLease user = lease();
    CatalogLease another = lease();
    assertThat(book.touch(user, TABLES)).isInstanceOf(Touch.Done.class);
    assertThat(book.touch(another, Set.of(OTHER))).isInstanceOf(Touch.Done.class);
    assertThat(isIdle(2, NOW)).isFalse();
    assertThat(isIdle(1, NOW)).as("nobody is older than version 1").isTrue();
    assertThat(book.awaitIdle(TABLES, 2, user, NOW, END, Duration.ofMillis(1))).isTrue();
    user.close();
    assertThat(isIdle(2, NOW)).isTrue();
  }

  @Test
  void aLeaseAdvancesUnlessATableThatItTouchedHasChanged() throws InterruptedException {
    CatalogLease user = lease();
    CatalogLease another = lease();
    book.touch(user, TABLES);
    book.touch(another, Set.of(OTHER));
    book.install(catalog(2, 3));

    assertThat(user.advance(book.current())).isFalse();
    assertThat(another.advance(book.current())).isTrue();
    assertThat(book.touch(another, TABLES)).isInstanceOf(Touch.Done.class);
    assertThat(isIdle(2, NOW)).isFalse();
    user.close();
    assertThat(isIdle(2, NOW)).isTrue();
  }

  @Test
  void whoIsInTheWayIsNotProlongedAnyMore() throws InterruptedException {
    CatalogLease user = lease();
    book.touch(user, TABLES);
    CatalogLease another = lease();
    assertThat(isIdle(2, NOW)).isFalse();
    book.renewed(Timestamp.ofMillis(20_000), FAR, Previous.VALID);
    assertThat(user.expiry()).isEqualTo(END);
    assertThat(another.expiry()).isEqualTo(Timestamp.ofMillis(20_000));
    assertThat(isIdle(2, END)).isTrue();
  }

  @Test
  void nobodyBeginsToUseAFencedTableButItsOwner() {
    CatalogLease owner = lease();
    CatalogLease user = lease();
    book.touch(user, TABLES);
    book.fence(TABLE, new Fence(7, owner));
    CatalogLease late = lease();
    assertThat(book.touch(owner, TABLES)).isInstanceOf(Touch.Done.class);
    assertThat(book.touch(user, TABLES)).isInstanceOf(Touch.Done.class);
    assertThat(book.touch(late, Set.of(OTHER))).isInstanceOf(Touch.Done.class);
    assertThat(book.touch(late, TABLES)).isInstanceOf(Touch.Fenced.class);
    book.lift(8);
    assertThat(book.touch(late, TABLES)).isInstanceOf(Touch.Fenced.class);
    book.lift(7);
    assertThat(book.touch(late, TABLES)).isInstanceOf(Touch.Done.class);
  }

  @Test
  void whomAFenceWaitsForMayUseAllItsTables() {
    CatalogLease user = lease();
    book.touch(user, TABLES);
    assertThat(book.blocksChange(user)).isFalse();
    book.fence(TABLE, new Fence(7, null));
    book.fence(OTHER, new Fence(8, null));
    assertThat(book.blocksChange(user)).isTrue();
    assertThat(book.touch(user, Set.of(OTHER))).isInstanceOf(Touch.Fenced.class);
    book.fence(OTHER, new Fence(7, null));
    assertThat(book.touch(lease(), Set.of(OTHER))).isInstanceOf(Touch.Fenced.class);
    assertThat(book.touch(user, Set.of(OTHER))).isInstanceOf(Touch.Done.class);
  }

  @Test
  void aTableThatChangedMeanwhileIsRefusedToAnOlderVersion() {
    CatalogLease old = lease();
    CatalogLease user = lease();
    book.touch(user, TABLES);
    book.install(catalog(2, 3));
    assertThat(book.touch(old, Set.of(OTHER))).isInstanceOf(Touch.Done.class);
    assertThat(book.touch(user, TABLES)).isInstanceOf(Touch.Done.class);
    assertThatThrownBy(() -> book.touch(old, TABLES)).isInstanceOf(StaleCatalogException.class);
    assertThat(book.oldestInUse()).isEqualTo(1);
    assertThat(book.touch(lease(), TABLES)).isInstanceOf(Touch.Done.class);
  }

  @Test
  void aGapInTheNodesLeaseEndsWhatBeganBefore() {
    CatalogLease before = lease();
    book.renewed(Timestamp.ofMillis(30_000), FAR, Previous.EXPIRED);
    assertThat(before.expiry()).isEqualTo(END);
    assertThatThrownBy(() -> book.touch(before, TABLES)).isInstanceOf(StaleCatalogException.class);
    assertThat(lease().expiry()).isEqualTo(Timestamp.ofMillis(30_000));
  }

  @Test
  void anEvictionEndsTheLeaseAtItsTimestampButNotTheFullOne() {
    CatalogLease before = lease();
    assertThat(book.evicted(new Eviction(new NodeId(1), NOW, END))).isTrue();
    assertThat(before.expiry()).isEqualTo(NOW);
    assertThat(book.tryAcquire()).isNull();

    Timestamp later = book.earliestExpiry();
    assertThat(book.renewed(later, FAR, Previous.VALID)).as("decided before it").isFalse();
    assertThat(book.renewed(END, FAR, Previous.EVICTED)).as("ended by it").isFalse();
    assertThat(book.renewed(later, FAR, Previous.EVICTED)).isTrue();
    assertThat(before.expiry()).isEqualTo(NOW);
    assertThat(lease().expiry()).isEqualTo(later);
    assertThat(before.node().full().hasEnded()).isFalse();
    assertThat(before.node().full().expiry()).isEqualTo(later);
  }

  @Test
  void aLeaseThatWasExtendedBeyondAnEvictionGoesOn() {
    CatalogLease user = lease();
    book.renewed(Timestamp.ofMillis(20_000), FAR, Previous.VALID);
    assertThat(book.evicted(new Eviction(new NodeId(1), NOW, END))).isFalse();
    assertThat(user.expiry()).isEqualTo(Timestamp.ofMillis(20_000));
  }

  @Test
  void anUnknownOutcomeCountsUntilTheLeaseHasEnded() throws InterruptedException {
    CatalogLease user = lease();
    book.touch(user, TABLES);
    user.abandon();
    book.renewed(Timestamp.ofMillis(20_000), FAR, Previous.VALID);
    book.forgetEnded(NOW);
    assertThat(isIdle(2, NOW)).isFalse();
    book.forgetEnded(END);
    assertThat(isIdle(2, NOW)).isTrue();
  }
}
