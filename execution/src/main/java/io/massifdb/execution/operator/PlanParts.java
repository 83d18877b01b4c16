package io.massifdb.execution.operator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// Caches what operators derive from a plan alone, for its later runs. All sessions share the
/// parts, so a part is immutable and holds no state of a run: no parameter, setting, role or row.
public final class PlanParts {
  public static final PlanParts NONE = new PlanParts(0);

  private static final int PARTS_MAX = 64;

  /// One way to derive a part from a piece of a plan. Each is a constant.
  public static final class Kind<S, P> {
    private final Function<S, P> derive;

    public Kind(Function<S, P> derive) {
      this.derive = derive;
    }
  }

  private record Kept(Kind<?, ?> kind, Object source, Object part) {}

  private final int capacity;

  /// Replaced without a lock. If two sessions each add a part at the same time, one list overwrites
  /// the other. That is harmless, because a later run derives the missing part again.
  private volatile List<Kept> kept = List.of();

  private volatile boolean hasRun;

  public PlanParts() {
    this(PARTS_MAX);
  }

  private PlanParts(int capacity) {
    this.capacity = capacity;
  }

  /// The parts for one more run. Many plans run only once, so the first run keeps nothing.
  public PlanParts forRun() {
    if (hasRun) {
      return this;
    }
    hasRun = true;
    return NONE;
  }

  /// @param source an object of the plan, compared by identity
  @SuppressWarnings({"unchecked", "ReferenceEquality"})
  public <S, P> P get(Kind<S, P> kind, S source) {
    List<Kept> known = kept;
    for (int i = 0; i < known.size(); i++) {
      Kept entry = known.get(i);
      if (entry.source == source && entry.kind == kind) {
        return (P) entry.part;
      }
    }
    P part = kind.derive.apply(source);
    if (known.size() < capacity) {
      List<Kept> more = new ArrayList<>(known);
      more.add(new Kept(kind, source, part));
      kept = more;
    }
    return part;
  }
}
