package io.massifdb.sqllocks.lease;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.kvapi.Evictions.Eviction;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqllocks.lease.CatalogLeaseRegistry.Previous;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CatalogLeaseRegistryTest {
  private static final Timestamp NOW = Timestamp.ofMillis(1_000);
  private static final Timestamp END = Timestamp.ofMillis(11_000);
  private static final long FAR = Long.MAX_VALUE / 2;

  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final VirtualClock clock =
      new VirtualClock(timeline, new SimulatedScheduler(timeline, "node"));
  private final CatalogLeaseRegistry book = new CatalogLeaseRegistry(clock);

  @BeforeEach
  void begin() {
    book.install(catalog(1));
    book.renewed(END, FAR, Previous.EXPIRED);
  }

  private static CatalogSnapshot catalog(long version) {
    return CatalogSnapshot.empty().withVersion(version);
  }

  private CatalogLease lease() {
    return requireNonNull(book.tryAcquire());
  }

  @Test
  void aVersionIsInUseUntilItsLastLeaseHasAdvancedOrClosed() {
    CatalogLease first = lease();
    CatalogLease second = lease();
    book.install(catalog(2));
    first.advance(book.current());
    assertThat(book.oldestInUse()).isEqualTo(1);
    second.close();
    assertThat(book.oldestInUse()).isEqualTo(2);
  }

  @Test
  void anUnknownOutcomeCountsUntilTheLeaseHasEnded() {
    CatalogLease user = lease();
    user.abandon();
    book.install(catalog(2));
    book.renewed(Timestamp.ofMillis(20_000), FAR, Previous.VALID);
    assertThat(user.expiry()).isEqualTo(END);
    book.forgetEnded(NOW);
    assertThat(book.oldestInUse()).isEqualTo(1);
    book.forgetEnded(END);
    assertThat(book.oldestInUse()).isEqualTo(2);
  }

  @Test
  void aGapInTheNodesLeaseEndsWhatBeganBefore() {
    CatalogLease before = lease();
    book.renewed(Timestamp.ofMillis(30_000), FAR, Previous.EXPIRED);
    assertThat(before.expiry()).isEqualTo(END);
    assertThatThrownBy(() -> before.node().requireUsable(clock.monotonicNanos()))
        .isInstanceOf(StaleCatalogException.class);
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
}
