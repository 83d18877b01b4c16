package io.massifdb.expression.search;

/// The variant of CRC-32 by which PostgreSQL orders the terms of queries and shortens trigrams: the
/// reflected table, but shifted to the left.
public final class LegacyChecksum {
  private LegacyChecksum() {}

  public static int of(byte[] bytes) {
    int crc = -1;
    for (byte next : bytes) {
      int entry = ((crc >>> 24) ^ next) & 0xff;
      for (int bit = 0; bit < 8; bit++) {
        entry = (entry >>> 1) ^ (0xedb88320 & -(entry & 1));
      }
      crc = entry ^ (crc << 8);
    }
    return ~crc;
  }
}
