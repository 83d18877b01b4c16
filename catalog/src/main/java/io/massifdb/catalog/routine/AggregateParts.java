package io.massifdb.catalog.routine;

import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How a user's aggregate is computed.
///
/// @param initial the text of the first state; null for NULL
/// @param finishExtra FINALFUNC_EXTRA: the final function also takes a NULL for each argument
/// @param combine only shown: the rows of such an aggregate are not divided
public record AggregateParts(
    Support transition,
    SqlType state,
    @Nullable String initial,
    @Nullable Support finish,
    boolean finishExtra,
    @Nullable Support combine) {
  /// Names a user's function by id, or a built-in one by name with id 0.
  public record Support(long id, String name) {}

  /// The ids of the users' functions among its parts.
  public List<Long> functionIds() {
    return Stream.of(transition, finish, combine)
        .filter(Objects::nonNull)
        .map(Support::id)
        .filter(id -> id != 0)
        .toList();
  }

  public AggregateParts withState(SqlType other) {
    return new AggregateParts(transition, other, initial, finish, finishExtra, combine);
  }
}
