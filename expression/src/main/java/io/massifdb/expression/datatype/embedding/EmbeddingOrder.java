package io.massifdb.expression.datatype.embedding;

import io.massifdb.expression.collation.KeyOrder;
import io.massifdb.expression.type.TypeKind;

/// Orders embeddings element by element, and a prefix before a longer one. A key has each element
/// in big-endian order, changed so that its bits sort as the numbers do. Minus zero equals zero, so
/// a key does not tell which of them the value had.
final class EmbeddingOrder implements KeyOrder {
  private final int width;
  private final int sign;

  EmbeddingOrder(TypeKind kind) {
    width = Embeddings.width(kind);
    sign = 1 << (width * Byte.SIZE - 1);
  }

  @Override
  public byte[] key(Object value) {
    byte[] datum = (byte[]) value;
    byte[] key = new byte[datum.length];
    for (int at = 0; at < datum.length; at += width) {
      int bits = sortable(datum, at);
      for (int i = 0; i < width; i++) {
        key[at + width - 1 - i] = (byte) (bits >>> (i * Byte.SIZE));
      }
    }
    return key;
  }

  @Override
  public Object value(byte[] key) {
    byte[] datum = new byte[key.length];
    for (int at = 0; at < key.length; at += width) {
      boolean negative = key[at] >= 0;
      for (int i = 0; i < width; i++) {
        int flipped = negative ? 0xff : i == 0 ? 0x80 : 0;
        datum[at + width - 1 - i] = (byte) (key[at + i] ^ flipped);
      }
    }
    return datum;
  }

  @Override
  public int compare(Object left, Object right) {
    byte[] a = (byte[]) left;
    byte[] b = (byte[]) right;
    for (int at = 0; at < Math.min(a.length, b.length); at += width) {
      int order = Integer.compareUnsigned(sortable(a, at), sortable(b, at));
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(a.length, b.length);
  }

  private int sortable(byte[] datum, int at) {
    int bits = 0;
    for (int i = 0; i < width; i++) {
      bits |= (datum[at + i] & 0xff) << (i * Byte.SIZE);
    }
    boolean negative = (bits & sign) != 0 && bits != sign;
    return negative ? ~bits & (sign - 1) : bits | sign;
  }
}
