package io.massifdb.sqlengine.state.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes the questions that nodes ask each other, and the answers.
public final class Wire {
  private Wire() {}

  public interface Writing {
    void write(DataOutputStream out) throws IOException;
  }

  public interface Reading<T> {
    T read(DataInputStream in) throws IOException;
  }

  public interface Element<T> {
    void write(T element, DataOutputStream out) throws IOException;
  }

  public static byte[] bytes(Writing writing) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      writing.write(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static <T> T read(byte[] bytes, Reading<T> reading) {
    try {
      return reading.read(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void writeText(@Nullable String text, DataOutputStream out) throws IOException {
    out.writeBoolean(text != null);
    if (text != null) {
      writeBytes(text.getBytes(UTF_8), out);
    }
  }

  public static @Nullable String readText(DataInputStream in) throws IOException {
    return in.readBoolean() ? new String(readBytes(in), UTF_8) : null;
  }

  public static void writeBytes(byte[] bytes, DataOutputStream out) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  public static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new EOFException();
    }
    return in.readNBytes(length);
  }

  public static void writeOptional(@Nullable Long value, DataOutputStream out) throws IOException {
    out.writeLong(value == null ? Long.MIN_VALUE : value);
  }

  public static @Nullable Long readOptional(DataInputStream in) throws IOException {
    long value = in.readLong();
    return value == Long.MIN_VALUE ? null : (Long) value;
  }

  public static void writeKey(Key key, DataOutputStream out) throws IOException {
    writeBytes(key.bytes(), out);
  }

  public static Key readKey(DataInputStream in) throws IOException {
    return new Key(readBytes(in));
  }

  public static void writeTransaction(TransactionId id, DataOutputStream out) throws IOException {
    out.writeLong(id.begin().value());
  }

  public static TransactionId readTransaction(DataInputStream in) throws IOException {
    return new TransactionId(new Timestamp(in.readLong()));
  }

  /// Writes a presence flag, then the value if there is one.
  public static <T> void writeNullable(@Nullable T value, DataOutputStream out, Element<T> element)
      throws IOException {
    out.writeBoolean(value != null);
    if (value != null) {
      element.write(value, out);
    }
  }

  public static <T> void writeList(Collection<T> list, DataOutputStream out, Element<T> element)
      throws IOException {
    out.writeInt(list.size());
    for (T one : list) {
      element.write(one, out);
    }
  }

  public static <T> List<T> readList(DataInputStream in, Reading<T> element) throws IOException {
    int count = in.readInt();
    List<T> list = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      list.add(element.read(in));
    }
    return list;
  }
}
