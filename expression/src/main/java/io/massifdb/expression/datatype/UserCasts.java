package io.massifdb.expression.datatype;

import io.massifdb.expression.datatype.Casts.Context;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The conversions that users defined in a database by `CREATE CAST ... WITH INOUT`. They hold
/// while a statement is bound and planned: whoever asks [Casts#context] there sees them, as if they
/// were built in. To run a plan they are not needed, since such a conversion goes by the text of
/// the value, as all conversions of strings do.
public record UserCasts(List<UserCast> casts) {
  private static final ScopedValue<UserCasts> CURRENT = ScopedValue.newInstance();
  private static final UserCasts NONE = new UserCasts(List.of());

  /// One conversion.
  ///
  /// @param id its oid in `pg_cast`
  /// @param source oid of a type
  /// @param target oid of a type
  /// @param context where it is applied without being asked for
  public record UserCast(long id, long source, long target, Context context) {}

  public UserCasts {
    casts = List.copyOf(casts);
  }

  /// Does something for which these conversions hold.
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

  /// Of the conversion that holds now between the types; null when users defined none.
  static @Nullable Context context(SqlType from, SqlType to) {
    UserCast cast = CURRENT.orElse(NONE).find(from, to);
    return cast == null ? null : cast.context();
  }

  public static boolean areInForce() {
    return CURRENT.isBound();
  }
}
