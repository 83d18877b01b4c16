package io.massifdb.expression.codec;

import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.DataTypes;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Order-preserving bytes for keys: `storageId indexId column...`. Unsigned comparison of two keys
/// of one index gives the order of their column values, and no key is a proper prefix of another.
///
/// | part | bytes |
/// |---|---|
/// | [StorageId] and index id | below 240: one byte; else 239 + n, then n big-endian bytes |
/// | tag of a column | before inversion: NULL 00 or 02, value 01 |
/// | boolean; int2; int4, date; oid; others | 1; 2; 4; 4 unsigned; 8 bytes big-endian, sign bit flipped |
/// | float4, float8 | IEEE bits, sign flipped, all bits flipped when negative; -0 as 0 |
/// | text, bytea | bytes with 00 written as 00 FF, then 00 01; char(n) without trailing blanks, numbers in jsonb without trailing zeros |
/// | uuid | 16 bytes |
/// | with a [KeyOrder] | its key, as bytea |
/// | numeric | class (-Infinity 1, negative 2, 0 3, positive 4, Infinity 5, NaN 6), decimal exponent as int4, digit pairs + 1, 00; exponent and digits inverted when negative |
/// | interval | whole days as int8, rest in µs as int8 (a month has 30 days) |
/// | array | for each element 02 and its value or 03 for NULL, then 01, number of dimensions, their lengths and lower bounds |
/// | composite | its fields as the elements of an array, but for NULLs at the end, then 04; so an added field changes no key |
///
/// All bytes of a descending column, its tag included, are inverted. Values that compare as equal
/// have the same bytes, so some types cannot be read back exactly: see [#isExact].
public final class KeyCodec {
  private KeyCodec() {}

  /// Whether a value that is decoded from a key is the one that was encoded. If not (`1.00` comes
  /// back as `1`), a column must be stored in the row value as well.
  public static boolean isExact(SqlType type) {
    KeyOrder order = DataTypes.keyOrder(type);
    if (order != null) {
      return order.isExact();
    }
    return switch (type.kind()) {
      case NUMERIC, FLOAT4, FLOAT8, INTERVAL, JSONB, RECORD -> false;
      case CHAR -> type.precision() > 0;
      case ARRAY -> isExact(type.elementType());
      default -> true;
    };
  }

  /// Whether keys sort like their values. Those of jsonb and hstore do not: they sort by their
  /// stored forms.
  public static boolean keepsOrder(SqlType type) {
    SqlType scalar = type.isArray() ? type.elementType() : type;
    RowType row = scalar.row();
    return row == null
        ? scalar.kind() != TypeKind.JSONB && scalar.kind() != TypeKind.HSTORE
        : Each.all(row.fields(), it -> keepsOrder(it.type()));
  }

  /// Whether a column of this type can be indexed. Unlike [#isSupported], this accepts composite
  /// types.
  public static boolean isIndexable(SqlType type) {
    RowType row = (type.isArray() ? type.elementType() : type).row();
    return row == null ? isSupported(type) : Each.all(row.fields(), it -> isIndexable(it.type()));
  }

  /// Whether values of this type can be encoded in any key, including those of statistics and hash
  /// tables.
  public static boolean isSupported(SqlType type) {

    return switch (type.kind()) {
      case ARRAY -> isSupported(type.elementType());
      case JSON, JSONPATH, RECORD, UNKNOWN, NAMED, VOID, CSTRING, TRIGGER, INTERNAL, XID -> false;
      case EVENT_TRIGGER, PG_DDL_COMMAND -> false;
      default -> !type.kind().isPolymorphic() && DataTypes.of(type.kind()).isOrdered();
    };
  }

  /// `storageId indexId`: the prefix of all keys of an index.
  public static byte[] indexPrefix(StorageId table, long indexId) {
    KeyWriter writer = new KeyWriter();
    return writer.writeId(table.value()).writeId(indexId).toBytes();
  }

  /// `storageId`: the prefix of all keys of a table.
  public static byte[] tablePrefix(StorageId table) {
    return new KeyWriter().writeId(table.value()).toBytes();
  }

  /// `storageId indexId values...`; fewer values than columns give a prefix of keys.
  public static byte[] encode(
      StorageId table,
      long indexId,
      List<KeyColumn> columns,
      List<? extends @Nullable Object> values) {
    KeyWriter writer = new KeyWriter().writeId(table.value()).writeId(indexId);
    for (int i = 0; i < values.size(); i++) {
      writer.write(values.get(i), columns.get(i));
    }
    return writer.toBytes();
  }

  /// The column values of a key of [#encode].
  public static @Nullable Object[] decode(byte[] key, List<KeyColumn> columns) {
    KeyReader reader = new KeyReader(key);
    reader.readId();
    reader.readId();
    @Nullable Object[] values = new @Nullable Object[columns.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = reader.read(columns.get(i));
    }
    return values;
  }

  public static StorageId storageId(byte[] key) {
    return new StorageId(new KeyReader(key).readId());
  }

  /// The id of the key's table in the catalog. Keys are built from the [#storageId] instead.
  public static long tableId(byte[] key) {
    return storageId(key).tableId();
  }

  /// The least key above all keys that start with the prefix; empty when there is none.
  public static byte[] prefixEnd(byte[] prefix) {
    for (int i = prefix.length - 1; i >= 0; i--) {
      if (prefix[i] != (byte) 0xff) {
        byte[] end = Arrays.copyOf(prefix, i + 1);
        end[i]++;
        return end;
      }
    }
    return new byte[0];
  }
}
