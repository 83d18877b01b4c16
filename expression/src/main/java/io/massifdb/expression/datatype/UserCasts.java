package io.massifdb.expression.datatype;

import io.massifdb.expression.datatype.Casts.Context;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The casts that users defined in a database with CREATE CAST. While a statement is bound and
/// planned, [Casts#context] reports them like built-in casts. Execution does not need them, because
/// such a cast goes through the value's text form, or the binder has made it a call.
public record UserCasts(List<UserCast> casts) {
  private static final ScopedValue<UserCasts> CURRENT = ScopedValue.newInstance();
  private static final UserCasts NONE = new UserCasts(List.of());

  /// One conversion.
  ///
  /// @param id its oid in `pg_cast`
  /// @param source oid of a type
  /// @param target oid of a type
  /// @param context where it is applied without being asked for
  /// @param functionId the routine that converts; 0 if the value goes through its text form
  public record UserCast(long id, long source, long target, Context context, long functionId) {}

  public UserCasts {
    casts = List.copyOf(casts);
  }

  /// Runs `work` with these casts in effect.
  public <T> T during(ScopedValue.CallableOp<T, RuntimeException> work) {
    return casts.isEmpty() ? work.call() : ScopedValue.where(CURRENT, this).call(work);
  }

  public @Nullable UserCast find(SqlType from, SqlType to) {
    for (UserCast cast : casts) {
      if (cast.source() == from.oid() && cast.target() == to.oid()) {
        return cast;
      }
    }
    return null;
  }

  /// Returns the context of the user-defined cast in effect between the types, or null.
  static @Nullable Context context(SqlType from, SqlType to) {
    UserCast cast = CURRENT.orElse(NONE).find(from, to);
    return cast == null ? null : cast.context();
  }

  /// Returns the cast in effect between the types if it calls a function; else null.
  public static @Nullable UserCast byFunction(SqlType from, SqlType to) {
    UserCast cast = CURRENT.orElse(NONE).find(from, to);
    return cast == null || cast.functionId() == 0 ? null : cast;
  }

  public static boolean areInForce() {
    return CURRENT.isBound();
  }
}
