package io.massifdb.planner.algebra;

import org.apache.calcite.rel.hint.RelHint;

/// What a rule tells the translation about a node that it has made.
public final class Hints {
  /// On a left join whose outer rows may come once more without a partner beside those that have
  /// one.
  public static final RelHint MAY_REPEAT = RelHint.builder("MAY_REPEAT").build();

  /// On an aggregate whose last group column tells the groups apart, so that the others need not be
  /// compared unless somebody wants them.
  public static final RelHint LAST_KEY_DECIDES = RelHint.builder("LAST_KEY_DECIDES").build();

  private Hints() {}
}
