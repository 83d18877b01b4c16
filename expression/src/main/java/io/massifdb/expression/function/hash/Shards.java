package io.massifdb.expression.function.hash;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Numeric;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Computes the shard of an entry in a hash-sharded index. The shard is the first key column, so
/// neighbouring values such as recent timestamps go to different ranges. Equal values must have the
/// same shard, in this version and all later ones.
public final class Shards {
  /// `massif_shard(number of shards, value, …)`, from 0.
  public static final String FUNCTION = "massif_shard";

  /// The default number of shards.
  public static final int COUNT = 16;

  private static final char SEPARATOR = '\u0000';

  private Shards() {}

  public static void register(FunctionRegistry registry) {
    registry.lax(
        FUNCTION + "(int4,variadic any) int4",
        (arguments, site) -> {
          if (!(arguments[0] instanceof Long count) || count <= 0) {
            throw new SqlException(
                SqlState.INVALID_PARAMETER_VALUE, "the number of shards must be positive");
          }
          StringBuilder values = new StringBuilder();
          for (int i = 1; i < arguments.length; i++) {
            values.append(text(arguments[i], site.arguments().get(i))).append(SEPARATOR);
          }
          int hash = PostgresHash.of(values.toString().getBytes(StandardCharsets.UTF_8));
          return (long) Math.floorMod(hash, Math.toIntExact(count));
        });
  }

  /// Whether a column of this type can be sharded.
  public static boolean accepts(SqlType type) {
    if (DataTypes.keyOrder(type) != null && !KeyCodec.isExact(type)) {
      return KeyCodec.isSupported(type);
    }
    return switch (type.kind()) {
      case BOOLEAN, INT2, INT4, INT8, OID, NUMERIC -> true;
      case TEXT, VARCHAR, CHAR, NAME, BYTEA, UUID, INET, CIDR, MACADDR -> true;
      case DATE, TIME, TIMESTAMP, TIMESTAMPTZ -> true;
      default -> type.kind().isAdded() && KeyCodec.isSupported(type);
    };
  }

  /// Returns a text that is identical for equal values.
  private static String text(@Nullable Object value, SqlType type) {
    KeyOrder order = DataTypes.keyOrder(type);
    if (value != null && order != null && !order.isExact()) {
      return new String(order.key(value), StandardCharsets.ISO_8859_1);
    }
    return switch (value) {
      case null -> "";
      case Numeric numeric -> numeric.isFinite() ? plain(numeric.value()) : numeric.toString();
      case String text -> type.kind() == TypeKind.CHAR ? Texts.stripBlanks(text) : text;
      case byte[] bytes -> new String(bytes, StandardCharsets.ISO_8859_1);
      case Long number -> number.toString();
      case Boolean truth -> truth.toString();
      case UUID uuid -> uuid.toString();
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "data type " + type + " has no shards");
    };
  }

  private static String plain(BigDecimal number) {
    return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
  }
}
