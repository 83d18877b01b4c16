package io.massifdb.planner.algebra;

import org.apache.calcite.rel.hint.RelHint;

/// Hints that a rule attaches to its nodes for the translation.
public final class Hints {
  /// A hint for a left join: an outer row that has matches may also appear once unmatched.
  public static final RelHint MAY_REPEAT = RelHint.builder("MAY_REPEAT").build();

  /// A hint that the last group column alone identifies a group, so the others are needed only if
  /// they are read.
  public static final RelHint LAST_KEY_DECIDES = RelHint.builder("LAST_KEY_DECIDES").build();

  private Hints() {}
}
