package io.massifdb.rangestore.state;

import io.massifdb.kvapi.RangeStatistics;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;

/// [RangeStatistics] in commands and in a range's state: seven zigzag varints.
final class StatisticsCodec {
  private StatisticsCodec() {}

  static void encode(RangeStatistics statistics, ByteSink into) {
    put(statistics.liveBytes(), into);
    put(statistics.liveKeys(), into);
    put(statistics.versionBytes(), into);
    put(statistics.versions(), into);
    put(statistics.intentBytes(), into);
    put(statistics.intents(), into);
    put(statistics.estimates(), into);
  }

  static RangeStatistics decode(ByteSource from) {
    return new RangeStatistics(
        get(from), get(from), get(from), get(from), get(from), get(from), get(from));
  }

  private static void put(long value, ByteSink into) {
    long rest = (value << 1) ^ (value >> 63);
    for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
      into.u8((int) (rest | 0x80));
    }
    into.u8((int) rest);
  }

  private static long get(ByteSource from) {
    long zigzag = 0;
    for (int shift = 0, next = 0x80; next >= 0x80; shift += 7) {
      next = from.u8();
      zigzag |= (long) (next & 0x7F) << shift;
    }
    return (zigzag >>> 1) ^ -(zigzag & 1);
  }
}
