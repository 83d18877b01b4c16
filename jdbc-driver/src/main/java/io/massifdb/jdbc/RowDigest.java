package io.massifdb.jdbc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.Oid;
import org.postgresql.jdbc.PgResultSet;

/// SHA-256 of the columns of a result and of the rows added. PgJDBC changes from text to binary
/// transfer after a few executions of a statement, so the digest is the same for both.
final class RowDigest {
  private final MessageDigest digest;
  private final int[] types;

  RowDigest(ResultSet rows) throws SQLException {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
    ResultSetMetaData columns = rows.getMetaData();
    types = new int[columns.getColumnCount()];
    for (int i = 0; i < types.length; i++) {
      types[i] = rows.unwrap(PgResultSet.class).getColumnOID(i + 1);
      put(columns.getColumnLabel(i + 1));
    }
  }

  int columns() {
    return types.length;
  }

  void addRow(ResultSet rows) throws SQLException {
    for (int i = 0; i < types.length; i++) {
      put(value(rows, i + 1, types[i]));
    }
  }

  private static @Nullable Object value(ResultSet rows, int column, int type) throws SQLException {
    return switch (type) {
      case Oid.BYTEA -> rows.getBytes(column);
      case Oid.FLOAT4, Oid.FLOAT8, Oid.NUMERIC, Oid.BOOL, Oid.POINT, Oid.BOX ->
          rows.getObject(column);
      case Oid.INT2_ARRAY,
          Oid.INT4_ARRAY,
          Oid.INT8_ARRAY,
          Oid.OID_ARRAY,
          Oid.FLOAT4_ARRAY,
          Oid.FLOAT8_ARRAY,
          Oid.VARCHAR_ARRAY,
          Oid.TEXT_ARRAY,
          Oid.BYTEA_ARRAY ->
          elements(rows.getArray(column));
      default -> rows.getString(column);
    };
  }

  private static @Nullable Object elements(@Nullable Array array) throws SQLException {
    return array == null ? null : array.getArray();
  }

  private void put(@Nullable Object value) {
    if (value == null) {
      putLength(-1);
    } else if (value instanceof Object[] elements) {
      putLength(-2 - elements.length);
      for (Object element : elements) {
        put(element);
      }
    } else {
      byte[] bytes =
          value instanceof byte[] given ? given : value.toString().getBytes(StandardCharsets.UTF_8);
      putLength(bytes.length);
      digest.update(bytes);
    }
  }

  private void putLength(int length) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
  }

  /// Compares the digests so far. Both can take more rows afterwards.
  boolean isSame(RowDigest other) {
    return MessageDigest.isEqual(soFar(), other.soFar());
  }

  private byte[] soFar() {
    try {
      return ((MessageDigest) digest.clone()).digest();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("the provider of SHA-256 cannot copy a digest", e);
    }
  }
}
