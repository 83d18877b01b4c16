package io.massifdb.expression.function.system;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.RowCodec;
import io.massifdb.expression.codec.RowColumn;
import io.massifdb.expression.codec.RowLayout;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.Tids;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes `ctid` from a row's storage key and stamp, and the key from a `ctid` (ADR 0169).
///
/// A row number is no secret and has the order of insertion, so it stands in the `ctid` as it is,
/// before the 64 bits of the stamp. Any other key is *sealed*: it is encrypted with its table's id
/// and the stamp. Such a `ctid` has no order.
///
/// @param types those of the key's columns
/// @param numbered whether the key is a hidden row number
/// @param tables the ids of the tables that store the rows. A sealed key of another table stays
///   closed, or whoever owns a table could probe it with rows of their own.
public record RowAddress(List<SqlType> types, boolean numbered, Set<Long> tables)
    implements Function.Scalar {
  public static final SqlType TYPE = SqlType.of(TypeKind.TID);

  /// A sealed key is padded to a multiple of this, so that its length tells little.
  private static final int PADDED_BYTES = 24;

  /// The stamp, the table's oid, the hash of the types and the length of the key.
  private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES + 2 * Short.BYTES;

  private static final int KEY_BYTES_MAX = 8_000;

  public RowAddress {
    types = List.copyOf(types);
    tables = Set.copyOf(tables);
  }

  /// Whether the number of a `tid` is too large for a row number and a stamp.
  static boolean isSealed(BigInteger number) {
    return number.bitLength() > 2 * Long.SIZE;
  }

  /// Takes the key's columns, the stamp and `tableoid`, and returns `ctid`.
  public Function function() {
    List<SqlType> arguments = new ArrayList<>(types);
    arguments.addAll(List.of(SqlType.INT8, SqlType.OID));
    return function("ctid", arguments, TYPE, this);
  }

  /// Takes a `tid` and returns one column of the key, or NULL if no key has that `ctid`.
  public Function part(int place) {
    return function(
        "ctid_key_" + (place + 1), List.of(TYPE), types.get(place), new Part(this, place));
  }

  /// As [#part], for each element of an array.
  public Function parts(int place) {
    Part part = new Part(this, place);
    return function(
        "ctid_keys_" + (place + 1),
        List.of(SqlType.array(TYPE)),
        SqlType.array(types.get(place)),
        new Parts(part));
  }

  /// It is stable so that no plan, and so no EXPLAIN, holds an opened key.
  private static Function function(
      String name, List<SqlType> arguments, SqlType result, Function.Scalar implementation) {
    return new Function(
        name,
        arguments,
        0,
        result,
        Function.Kind.SCALAR,
        false,
        Set.of(Function.Flag.STRICT, Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY),
        implementation);
  }

  @Override
  public Object call(@Nullable Object[] row, Function.CallSite site) {
    long stamp = (Long) requireNonNull(row[types.size()]);
    if (numbered) {
      // One is added so that no row has a number that fits PostgreSQL's form.
      long number = (Long) requireNonNull(row[0]) + 1;
      return Tids.datum(
          new BigInteger(
              1, ByteBuffer.allocate(2 * Long.BYTES).putLong(number).putLong(stamp).array()));
    }
    byte[] key = RowCodec.encode(layout(), Arrays.asList(row).subList(0, types.size()));
    if (key.length > KEY_BYTES_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a row whose key has more than " + KEY_BYTES_MAX + " bytes has no ctid");
    }
    byte[] plain =
        ByteBuffer.allocate(HEAD_BYTES + Math.ceilDiv(key.length, PADDED_BYTES) * PADDED_BYTES)
            .putLong(stamp)
            .putInt(((Long) requireNonNull(row[types.size() + 1])).intValue())
            .putShort(typesHash())
            .putShort((short) key.length)
            .put(key)
            .array();
    byte[] sealed = site.context().addressCipher().seal(plain);
    // The leading bit keeps leading zeros of the bytes.
    return Tids.datum(new BigInteger(1, sealed).setBit(sealed.length * Byte.SIZE));
  }

  /// Returns null if the number is the address of no possible row.
  private @Nullable Object @Nullable [] key(BigInteger number, EvaluationContext context) {
    if (numbered) {
      return new Object[] {number.shiftRight(Long.SIZE).longValue() - 1};
    }
    byte[] bytes = number.toByteArray();
    byte[] opened =
        isSealed(number)
            ? context.addressCipher().open(Arrays.copyOfRange(bytes, 1, bytes.length))
            : null;
    if (opened == null) {
      return null;
    }
    ByteBuffer plain = ByteBuffer.wrap(opened).position(Long.BYTES);
    if (!tables.contains(Integer.toUnsignedLong(plain.getInt()))
        || plain.getShort() != typesHash()) {
      return null;
    }
    return RowCodec.decode(
        layout(), Arrays.copyOfRange(opened, HEAD_BYTES, HEAD_BYTES + plain.getShort()));
  }

  private RowLayout layout() {
    List<RowColumn> columns = new ArrayList<>();
    types.forEach(type -> columns.add(new RowColumn(columns.size() + 1, type)));
    return new RowLayout(columns);
  }

  /// Tells the table's present key from one that it had before an ALTER TABLE.
  private short typesHash() {
    return (short) Each.map(types, SqlType::oid).hashCode();
  }

  private record Part(RowAddress address, int place) implements Function.Scalar {
    @Override
    public @Nullable Object call(@Nullable Object[] arguments, Function.CallSite site) {
      return of(arguments[0], site.context());
    }

    @Nullable Object of(@Nullable Object tid, EvaluationContext context) {
      @Nullable Object[] key = tid == null ? null : address.key(Tids.number((byte[]) tid), context);
      return key == null ? null : key[place];
    }
  }

  private record Parts(Part part) implements Function.Scalar {
    @Override
    public Object call(@Nullable Object[] arguments, Function.CallSite site) {
      List<@Nullable Object> values = new ArrayList<>();
      ((ArrayValue) requireNonNull(arguments[0]))
          .values()
          .forEach(it -> values.add(part.of(it, site.context())));
      return ArrayValue.of(site.result().elementType(), values);
    }
  }
}
