package io.massifdb.expression.function.system;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Tids;
import java.math.BigInteger;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Passes a `tid`, or an array of them, on to a use in which it has PostgreSQL's meaning, and
/// refuses it otherwise. Only the value can tell, since it may come from a table or a parameter.
public enum TidCheck implements Function.Scalar {
  /// It is compared with a `ctid` for equality.
  ADDRESS,
  /// It bounds a `ctid`.
  BOUND,
  /// It is ordered among other values of `tid`.
  ORDERED;

  /// @param type `tid` or its array
  public Function function(SqlType type) {
    return new Function(
        "checked_tid",
        List.of(type),
        0,
        type,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.STRICT, Function.Flag.GATEWAY_ONLY),
        this);
  }

  @Override
  public @Nullable Object call(@Nullable Object[] arguments, Function.CallSite site) {
    if (arguments[0] instanceof ArrayValue array) {
      array.values().forEach(this::check);
    } else {
      check(arguments[0]);
    }
    return arguments[0];
  }

  private void check(@Nullable Object tid) {
    if (tid == null) {
      return;
    }
    BigInteger number = Tids.number((byte[]) tid);
    if (this != ADDRESS && RowAddress.isSealed(number)) {
      throw unordered();
    }
    // In PostgreSQL too, no row has the offset 0, and all come after (0,0).
    boolean harmless = this == ADDRESS ? Tids.offset(number) == 0 : number.signum() == 0;
    if (this != ORDERED && Tids.isOfPage(number) && !harmless) {
      throw Tids.noPages();
    }
  }

  public static SqlException unordered() {
    return new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "the order of ctid is not supported in a table that is stored by its primary key")
        .withHint("Compare or sort by the primary key, or by a column with the time of insertion.");
  }
}
