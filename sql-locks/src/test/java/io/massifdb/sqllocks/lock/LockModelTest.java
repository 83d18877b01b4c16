package io.massifdb.sqllocks.lock;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static io.massifdb.sqllocks.lock.LockMode.ACCESS_EXCLUSIVE;
import static io.massifdb.sqllocks.lock.LockMode.ACCESS_SHARE;
import static io.massifdb.sqllocks.lock.LockMode.ROW_EXCLUSIVE;
import static io.massifdb.sqllocks.lock.LockMode.SHARE;
import static io.massifdb.sqllocks.lock.LockMode.SHARE_UPDATE_EXCLUSIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSet;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqllocks.lease.NodeLease;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every interleaving of three owners of one table lock on two nodes, over the real [LockQueue] and
/// [LocalLocks]. The second node loses its lease once, by expiry or by eviction, and rejoins. Any
/// waiter may pass the others, and a barrier may stay for ever.
///
/// An evicted node goes on taking locks until a timestamp tells it. Its owner counts as a holder
/// again if it gets a timestamp without being told, from the oracle's next leader or from a range.
class LockModelTest {
  private static final LockName TABLE = LockName.object(1);
  private static final NodeLease LEASE = new NodeLease(Timestamp.MAX, 0);

  enum Flaw {
    NONE,
    REJOIN_WITHOUT_READING,
    LEASES_READ_BEFORE_THE_CLAIM,
    HOLDER_OUTLIVES_ITS_LEASE,
    NEXT_LEADER_FORGETS_THE_EVICTION,
    RANGE_DRAWS_FOR_THE_EVICTED,
    EVICTED_LEASE_IS_EXTENDED
  }

  private enum Lease {
    FIRST,
    /// The oracle names the node, which does not know that yet.
    EVICTED,
    /// The same under the oracle's next leader.
    INHERITED,
    /// The next leader does not name the node, but the first node has seen the eviction.
    FORGOTTEN,
    /// The node's owner has a timestamp above the eviction.
    OUTLIVED,
    ENDED,
    WRITTEN,
    SECOND;

    /// Whether the node's owner runs on, but only below the eviction's timestamp.
    boolean isUnawareOfEviction() {
      return this == EVICTED || this == INHERITED || this == FORGOTTEN;
    }

    boolean isLive() {
      return this == FIRST || this == WRITTEN || this == SECOND;
    }
  }

  private enum Phase {
    NEXT,
    ENTERING,
    ENTERED,
    DRAINING,
    WAITING,
    DONE
  }

  /// @param open the nodes that have not said that they are clear
  /// @param fast for each mode that it holds, whether by the fast path
  private record Owner(Phase phase, Set<Integer> open, List<Boolean> fast) {}

  private record Barrier(int node, Claim claim) {}

  /// @param barriers an [ImmutableSet] remembers its hash, which the search needs at every step
  private record State(
      List<Owner> owners, LockQueue queue, ImmutableSet<Barrier> barriers, Lease lease) {
    State with(int index, Owner owner) {
      List<Owner> all = new ArrayList<>(owners);
      all.set(index, owner);
      return new State(all, queue, barriers, lease);
    }

    State with(LockQueue next) {
      return new State(owners, next, barriers, lease);
    }

    State with(Lease next) {
      return new State(owners, queue, barriers, next);
    }

    State with(Stream<Barrier> more) {
      return new State(
          owners, queue, Stream.concat(barriers.stream(), more).collect(toImmutableSet()), lease);
    }

    State withoutBarriersOf(int owner) {
      List<Barrier> kept = Each.filter(barriers, it -> it.claim().owner() != owner);
      return kept.size() == barriers.size()
          ? this
          : new State(owners, queue, ImmutableSet.copyOf(kept), lease);
    }
  }

  private static final List<List<List<LockMode>>> PROGRAMS =
      List.of(
          List.of(List.of(ACCESS_EXCLUSIVE), List.of(ACCESS_SHARE, ROW_EXCLUSIVE), List.of(SHARE)),
          List.of(List.of(ROW_EXCLUSIVE, ACCESS_EXCLUSIVE), List.of(SHARE), List.of(ROW_EXCLUSIVE)),
          List.of(
              List.of(SHARE_UPDATE_EXCLUSIVE),
              List.of(SHARE, ROW_EXCLUSIVE),
              List.of(ACCESS_EXCLUSIVE)));

  private List<List<LockMode>> programs;
  private Flaw flaw;

  @ParameterizedTest
  @EnumSource
  void onlyAFlawGivesTwoHolders(Flaw planted) {
    flaw = planted;
    assertThat(PROGRAMS.stream().anyMatch(this::reachesTwoHolders)).isEqualTo(flaw != Flaw.NONE);
  }

  private boolean reachesTwoHolders(List<List<LockMode>> chosen) {
    programs = chosen;
    State first =
        new State(
            Collections.nCopies(3, new Owner(Phase.NEXT, Set.of(), List.of())),
            LockQueue.EMPTY,
            ImmutableSet.of(),
            Lease.FIRST);
    Set<State> seen = new HashSet<>(Set.of(first));
    for (Deque<State> open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
      State state = open.pop();
      if (hasTwoHolders(state)) {
        return true;
      }
      List<State> next = new ArrayList<>(leaseSteps(state));
      for (int i = 0; i < 3; i++) {
        next.addAll(steps(state, i));
      }
      next.removeIf(state::equals);
      if (next.isEmpty() && flaw == Flaw.NONE) {
        assertThat(state.owners()).as("%s", state).allMatch(it -> it.phase() == Phase.DONE);
      }
      for (State reached : next) {
        if (seen.add(reached)) {
          open.push(reached);
        }
      }
    }
    return false;
  }

  private boolean hasTwoHolders(State state) {
    for (int i = 0; i < 3; i++) {
      for (LockMode mode : usable(state, i)) {
        if (Each.any(usable(state, (i + 1) % 3), mode::conflictsWith)) {
          return true;
        }
      }
    }
    return false;
  }

  /// The locks under which the owner can read or commit at a present timestamp.
  private List<LockMode> usable(State state, int owner) {
    return nodeOf(owner) == 2 && state.lease().isUnawareOfEviction()
        ? List.of()
        : held(state, owner);
  }

  private List<LockMode> held(State state, int owner) {
    return programs.get(owner).subList(0, state.owners().get(owner).fast().size());
  }

  private static int nodeOf(int owner) {
    return owner % 2 + 1;
  }

  private List<State> leaseSteps(State state) {
    return switch (state.lease()) {
      case FIRST -> List.of(withoutLease(state), state.with(Lease.EVICTED));
      case EVICTED -> {
        Lease next =
            flaw == Flaw.NEXT_LEADER_FORGETS_THE_EVICTION ? Lease.FORGOTTEN : Lease.INHERITED;
        yield Stream.concat(Stream.of(state.with(next)), afterEviction(state)).toList();
      }
      case INHERITED -> afterEviction(state).toList();
      case FORGOTTEN -> List.of(state.with(Lease.OUTLIVED));
      case OUTLIVED -> List.of();
      case ENDED -> List.of(state.with(Lease.WRITTEN));
      case WRITTEN ->
          List.of(
              state
                  .with(Lease.SECOND)
                  .with(
                      state.queue().claims().stream()
                          .filter(it -> it.mode().isStrong() && flaw != Flaw.REJOIN_WITHOUT_READING)
                          .map(it -> new Barrier(2, it.in(Claim.State.DRAINING)))));
      case SECOND -> List.of();
    };
  }

  private State withoutLease(State state) {
    Owner owner = state.owners().get(1);
    boolean goesOn =
        flaw == Flaw.HOLDER_OUTLIVES_ITS_LEASE
            || (owner.phase() == Phase.NEXT && owner.fast().isEmpty());
    return (goesOn ? state : ended(state, 1)).with(Lease.ENDED);
  }

  /// The node draws a timestamp and is told, a range draws one for it, it renews its lease, or
  /// another node removes one of its claims.
  private Stream<State> afterEviction(State state) {
    return Stream.concat(
        Stream.of(
            withoutLease(state),
            flaw == Flaw.RANGE_DRAWS_FOR_THE_EVICTED ? state.with(Lease.OUTLIVED) : state,
            flaw == Flaw.EVICTED_LEASE_IS_EXTENDED ? state.with(Lease.SECOND) : state),
        state.queue().claims().stream()
            .filter(it -> it.node().value() == 2)
            .map(it -> state.with(state.queue().without(it.id()))));
  }

  private static State ended(State state, int index) {
    return state.with(index, new Owner(Phase.DONE, Set.of(), List.of()));
  }

  private List<State> steps(State state, int index) {
    Owner owner = state.owners().get(index);
    if (owner.phase() == Phase.DONE) {
      List<State> next = new ArrayList<>();
      for (Claim claim : state.queue().claims()) {
        if (claim.owner() == index) {
          next.add(state.with(state.queue().without(claim.id())));
        }
      }
      next.add(state.withoutBarriersOf(index));
      return Collections.unmodifiableList(next);
    }
    if (nodeOf(index) == 2 && (state.lease() == Lease.ENDED || state.lease() == Lease.WRITTEN)) {
      return List.of();
    }
    if (owner.fast().size() == programs.get(index).size()) {
      return List.of(ended(state, index));
    }
    LockMode mode = programs.get(index).get(owner.fast().size());
    Claim claim =
        new Claim(
            new Claim.Id(index, owner.fast().size()),
            new NodeId(nodeOf(index)),
            index,
            mode,
            mode.isStrong() ? Claim.State.DRAINING : Claim.State.WAITING);
    Set<Integer> live = state.lease().isLive() ? Set.of(1, 2) : Set.of(1);
    boolean readsEarly = flaw == Flaw.LEASES_READ_BEFORE_THE_CLAIM;
    return switch (owner.phase()) {
      case NEXT -> {
        LocalLocks local = local(state, nodeOf(index));
        yield List.of(
            state.with(
                index,
                mode.isWeak()
                        && local.tryFastPath(
                            local.numbered(index).getFirst(),
                            new GrantedLock(TABLE.in(mode), LEASE, 0, null))
                    ? granted(owner, true)
                    : new Owner(Phase.ENTERING, readsEarly ? live : Set.of(), owner.fast())));
      }
      case ENTERING ->
          List.of(
              state
                  .with(state.queue().with(claim, Set.copyOf(held(state, index))))
                  .with(
                      index,
                      new Owner(
                          mode.isStrong() ? Phase.ENTERED : Phase.WAITING,
                          owner.open(),
                          owner.fast())));
      case ENTERED ->
          List.of(
              state.with(
                  index,
                  new Owner(Phase.DRAINING, readsEarly ? owner.open() : live, owner.fast())));
      case DRAINING -> drainSteps(state, claim, live);
      case WAITING -> {
        Claim stored = state.queue().find(claim.id());
        yield List.of(
            stored != null && stored.isGranted()
                ? state.with(index, granted(owner, false))
                : state.with(state.queue().withFirst(claim.id())));
      }
      case DONE -> throw new AssertionError();
    };
  }

  private List<State> drainSteps(State state, Claim claim, Set<Integer> live) {
    Owner owner = state.owners().get(claim.owner());
    if (owner.open().isEmpty()) {
      return List.of(
          state
              .with(state.queue().drained(claim.id()))
              .with(claim.owner(), new Owner(Phase.WAITING, Set.of(), owner.fast())));
    }
    List<State> next = new ArrayList<>();
    for (int node : owner.open()) {
      Barrier barrier = new Barrier(node, claim);
      if (live.contains(node) && !state.barriers().contains(barrier)) {
        next.add(state.with(Stream.of(barrier)));
      } else if (!live.contains(node) || local(state, node).blockers(TABLE, claim).isEmpty()) {
        next.add(
            state.with(
                claim.owner(),
                new Owner(
                    Phase.DRAINING,
                    owner.open().stream().filter(it -> it != node).collect(Collectors.toSet()),
                    owner.fast())));
      }
    }
    return Collections.unmodifiableList(next);
  }

  private static Owner granted(Owner owner, boolean fast) {
    return new Owner(
        Phase.NEXT, Set.of(), Stream.concat(owner.fast().stream(), Stream.of(fast)).toList());
  }

  private LocalLocks local(State state, int node) {
    LocalLocks local = new LocalLocks(new NodeId(node));
    state.barriers().stream()
        .filter(it -> it.node() == node)
        .forEach(it -> local.raise(TABLE, it.claim()));
    for (int index = node - 1; index < 3; index += 2) {
      OwnerLocks holder = new OwnerLocks(index, () -> {});
      local.register(holder);
      List<Boolean> fast = state.owners().get(index).fast();
      for (int i = 0; i < fast.size(); i++) {
        LockRequest request = TABLE.in(programs.get(index).get(i));
        local.add(
            holder,
            new GrantedLock(
                request, LEASE, 0, fast.get(i) ? null : new LocalClaim(request, null, LEASE)),
            false);
      }
    }
    return local;
  }
}
