package io.massifdb.planner.effects;

import io.massifdb.expression.call.Function;
import java.util.Set;

/// The side effects of a call, from the weakest to the strongest.
public enum Effect {
  /// The time of the call cannot be observed: `now()`, `random()`, `gen_random_uuid()`.
  NONE,
  /// The call reads what other calls may change: `current_setting`, or a stable routine.
  OBSERVES,
  /// A volatile routine that only computes. It could fail, so it must not run for a row that is not
  /// needed.
  COMPUTES,
  /// `nextval`. Its order matters only to other users of the sequence.
  DRAWS,
  /// The call uses the session's state: `currval`, `set_config`, an advisory lock, a notice.
  SESSION,
  /// The call runs statements, which see the rows that its own statement has written so far.
  TABLES;

  private static final Set<String> INDEPENDENT =
      Set.of(
          "random",
          "gen_random_uuid",
          "uuid_generate_v1",
          "uuid_generate_v1mc",
          "uuid_generate_v4",
          "gen_random_bytes",
          "gen_salt",
          "clock_timestamp",
          "timeofday",
          "current_query",
          "massif_row_number",
          "massif_case_operand",
          "policy_violation");

  public static Effect ofBuiltIn(Function function) {
    String name = function.name();
    if (!function.isVolatile()) {
      return name.equals("current_setting") ? OBSERVES : NONE;
    }
    return name.equals("nextval") ? DRAWS : INDEPENDENT.contains(name) ? NONE : SESSION;
  }

  /// The stronger of the two.
  public Effect and(Effect other) {
    return isAtLeast(other) ? this : other;
  }

  boolean isAtLeast(Effect other) {
    return compareTo(other) >= 0;
  }
}
