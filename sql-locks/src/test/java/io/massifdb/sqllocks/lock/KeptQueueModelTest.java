package io.massifdb.sqllocks.lock;

import static io.massifdb.sqllocks.lock.LockMode.EXCLUSIVE;
import static io.massifdb.sqllocks.lock.LockMode.SHARE;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Every interleaving of four owners of one advisory lock, over the real [LockQueue]. Three are on
/// a node that may add a keeper at any lock or unlock, and give the queue back at any time. Each of
/// that node's commands may apply again and again before it learns the result.
class KeptQueueModelTest {
  private static final int OWNERS = 4;
  private static final int REMOTE = 3;
  private static final List<List<LockMode>> MODES =
      List.of(
          List.of(EXCLUSIVE, EXCLUSIVE, EXCLUSIVE, EXCLUSIVE),
          List.of(SHARE, EXCLUSIVE, SHARE, SHARE),
          List.of(SHARE, SHARE, EXCLUSIVE, EXCLUSIVE));

  enum Flaw {
    NONE,
    KEEPER_COVERS_ALL,
    MEMORY_STARTS_EMPTY,
    OUTDATED_CLAIMS_RETURN
  }

  private enum Phase {
    NEXT,
    WAITING,
    HOLDING,
    DONE
  }

  private sealed interface Command {}

  private record Lock(int owner, boolean keeps) implements Command {}

  private record Unlock(int owner, boolean keeps) implements Command {}

  private record GiveBack(Kept kept, boolean waitersLast) implements Command {}

  private record Kept(Claim keeper, LockQueue memory) {}

  private record State(
      List<Phase> phases, LockQueue stored, @Nullable Kept kept, @Nullable Command sent) {
    State with(int owner, Phase phase) {
      List<Phase> next = new ArrayList<>(phases);
      next.set(owner, phase);
      return new State(next, stored, kept, sent);
    }

    State with(LockQueue next) {
      return new State(phases, next, kept, sent);
    }

    State with(@Nullable Kept next, @Nullable Command command) {
      return new State(phases, stored, next, command);
    }
  }

  private List<LockMode> modes;
  private Flaw flaw;

  @ParameterizedTest
  @EnumSource
  void onlyAFlawGivesTwoHoldersOrLeavesAWaiter(Flaw planted) {
    flaw = planted;
    assertThat(MODES.stream().anyMatch(this::fails)).isEqualTo(flaw != Flaw.NONE);
  }

  private boolean fails(List<LockMode> chosen) {
    modes = chosen;
    State first = new State(Collections.nCopies(OWNERS, Phase.NEXT), LockQueue.EMPTY, null, null);
    Set<State> seen = new HashSet<>(Set.of(first));
    for (Deque<State> open = new ArrayDeque<>(seen); !open.isEmpty(); ) {
      State state = open.pop();
      List<State> next = steps(state);
      boolean isOver =
          state.phases().stream().allMatch(Phase.DONE::equals) && state.stored().claims().isEmpty();
      if (hasTwoHolders(state) || (next.isEmpty() && !isOver)) {
        return true;
      }
      next.stream().filter(seen::add).forEach(open::push);
    }
    return false;
  }

  private boolean hasTwoHolders(State state) {
    List<LockMode> held =
        IntStream.range(0, OWNERS)
            .filter(it -> state.phases().get(it) == Phase.HOLDING)
            .mapToObj(modes::get)
            .toList();
    return held.size() > 1 && held.contains(EXCLUSIVE);
  }

  private Claim claim(int owner) {
    int node = owner == REMOTE ? 2 : 1;
    return new Claim(
        new Claim.Id(node, owner), new NodeId(node), owner, modes.get(owner), Claim.State.WAITING);
  }

  private Claim keeper(int owner, boolean atUnlock) {
    Claim.Id id = new Claim.Id(1, (atUnlock ? 20 : 10) + owner);
    return new Claim(id, new NodeId(1), Claim.KEEPER, modes.get(owner), Claim.State.GRANTED);
  }

  private List<State> steps(State state) {
    List<State> next = new ArrayList<>();
    Kept kept = state.kept();
    if (state.sent() != null) {
      State applied = state.with(apply(state.sent(), state.stored()));
      next.add(applied);
      next.add(applied.with(taken(applied), null));
    } else if (kept != null) {
      next.add(state.with(null, new GiveBack(kept, false)));
      next.add(state.with(null, new GiveBack(kept, true)));
    }
    for (int owner = 0; owner < OWNERS; owner++) {
      Phase phase = state.phases().get(owner);
      if (phase == Phase.WAITING && isGranted(state, owner)) {
        next.add(state.with(owner, Phase.HOLDING));
      } else if (phase == Phase.NEXT || phase == Phase.HOLDING) {
        addChanges(state, owner, phase == Phase.NEXT, next);
      }
    }
    return next;
  }

  /// Any queue that the node sees counts, also an outdated stored one.
  private boolean isGranted(State state, int owner) {
    Claim granted = claim(owner).in(Claim.State.GRANTED);
    return state.stored().claims().contains(granted)
        || (state.kept() != null && state.kept().memory().claims().contains(granted));
  }

  private void addChanges(State before, int owner, boolean locks, List<State> next) {
    State state = before.with(owner, locks ? Phase.WAITING : Phase.DONE);
    Command plain = locks ? new Lock(owner, false) : new Unlock(owner, false);
    Kept kept = state.kept();
    if (owner == REMOTE) {
      next.add(state.with(apply(plain, state.stored())));
    } else if (kept != null) {
      LockQueue memory = apply(plain, kept.memory());
      if (flaw == Flaw.KEEPER_COVERS_ALL
          || memory.claims().stream().allMatch(kept.keeper()::covers)) {
        next.add(state.with(new Kept(kept.keeper(), memory), null));
      }
    } else if (state.sent() == null) {
      next.add(state.with(null, plain));
      next.add(state.with(null, locks ? new Lock(owner, true) : new Unlock(owner, true)));
    }
  }

  private LockQueue apply(Command command, LockQueue queue) {
    return switch (command) {
      case Lock(int owner, boolean keeps) -> {
        LockQueue entered = queue.with(claim(owner), Set.of());
        yield keeps ? entered.withKeeper(keeper(owner, false), claim(owner).id(), false) : entered;
      }
      case Unlock(int owner, boolean keeps) ->
          (keeps ? queue.withKeeper(keeper(owner, true), claim(owner).id(), true) : queue)
              .without(claim(owner).id());
      case GiveBack(Kept kept, boolean waitersLast) ->
          flaw == Flaw.OUTDATED_CLAIMS_RETURN
              ? queue.without(kept.keeper().id())
              : queue.withoutKeeper(kept.keeper(), kept.memory(), waitersLast);
    };
  }

  private @Nullable Kept taken(State state) {
    return state.stored().claims().stream()
        .filter(Claim::isKeeper)
        .findFirst()
        .map(it -> new Kept(it, state.stored().keptBy(it, _ -> flaw != Flaw.MEMORY_STARTS_EMPTY)))
        .orElse(null);
  }
}
