package io.massifdb.expression.function.system;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.AddressCipher;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The functions behind TABLESAMPLE. A row is in a sample if a hash of the seed, the table and the
/// row's key lies within the wanted share. So a sample does not depend on the node, the plan or the
/// order of reading.
///
/// The hash uses the secret of `ctid`. With a known hash, a role that may not read the key could
/// work it out from the seeds under which a row appears.
public final class RowSample {
  public static final SqlState INVALID_ARGUMENT = new SqlState("2202H");
  private static final SqlState INVALID_REPEAT = new SqlState("2202G");

  /// Checks a percentage, and returns it as a share of 1.
  public static final Function SHARE =
      function("sample_share", List.of(SqlType.FLOAT4), SqlType.FLOAT8, (a, _) -> share(a[0]));

  /// Checks the argument of REPEATABLE.
  public static final Function SEED =
      function("sample_seed", List.of(SqlType.FLOAT8), SqlType.FLOAT8, (a, _) -> seed(a[0]));

  /// The share, the seed and the table's id come before the key.
  private static final int KEY_START = 3;

  private RowSample() {}

  /// Takes the share, the seed, the table's id and the columns of the key, and returns whether the
  /// row is in the sample.
  public static Function test(List<SqlType> key) {
    List<SqlType> arguments =
        new ArrayList<>(List.of(SqlType.FLOAT8, SqlType.FLOAT8, SqlType.INT8));
    arguments.addAll(key);
    List<RowColumn> columns = new ArrayList<>();
    key.forEach(type -> columns.add(new RowColumn(columns.size() + 1, type)));
    RowLayout layout = new RowLayout(columns);
    return function(
        "in_sample",
        arguments,
        SqlType.BOOLEAN,
        (a, site) ->
            place(a, layout, site.context().addressCipher()) < (Double) requireNonNull(a[0]));
  }

  /// Returns a number that is spread evenly from 0 to below 1.
  private static double place(
      @Nullable Object[] arguments, RowLayout layout, AddressCipher cipher) {
    byte[] key =
        RowCodec.encode(layout, Arrays.asList(arguments).subList(KEY_START, arguments.length));
    byte[] plain =
        ByteBuffer.allocate(2 * Long.BYTES + key.length)
            .putDouble((Double) requireNonNull(arguments[1]))
            .putLong((Long) requireNonNull(arguments[2]))
            .put(key)
            .array();
    // The first bytes of a key wrap depend on all of its input.
    long secret = ByteBuffer.wrap(cipher.seal(plain)).getLong();
    return (secret >>> 11) * 0x1p-53;
  }

  private static double share(@Nullable Object argument) {
    if (!(argument instanceof Number number)) {
      throw new SqlException(INVALID_ARGUMENT, "TABLESAMPLE parameter cannot be null");
    }
    double percent = number.doubleValue();
    if (percent < 0 || percent > 100 || Double.isNaN(percent)) {
      throw new SqlException(INVALID_ARGUMENT, "sample percentage must be between 0 and 100");
    }
    return percent / 100;
  }

  private static double seed(@Nullable Object argument) {
    if (!(argument instanceof Double seed)) {
      throw new SqlException(INVALID_REPEAT, "TABLESAMPLE REPEATABLE parameter cannot be null");
    }
    return seed + 0.0; // The sum makes one seed of 0 and -0.
  }

  /// It is stable so that a view with a wrong argument fails only when it is read.
  private static Function function(
      String name, List<SqlType> arguments, SqlType result, Function.Scalar implementation) {
    return new Function(
        name,
        arguments,
        0,
        result,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY),
        implementation);
  }
}
