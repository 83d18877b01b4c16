package io.massifdb.importer;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.atomic.LongAdder;

/// The number of a table's rows and the sum of their hashes, which does not depend on their order.
///
/// The client hashes the text of `COPY`, so the check relies on no function of either server.
record Checksum(long rows, long high, long low) {
  /// @param progress counts the rows as they arrive
  static Checksum of(Server server, Table table, LongAdder progress) throws ImportException {
    Sum sum = new Sum(progress);
    server.copyOut(
        "COPY (SELECT %s FROM ONLY %s) TO STDOUT".formatted(table.columns(), table.name()),
        sum::add);
    return new Checksum(sum.rows, sum.high, sum.low);
  }

  /// Says how the target's table differs from this one of the source.
  String difference(Table table, Checksum target) {
    return rows == target.rows
        ? "%s has %s on both sides, but other values"
            .formatted(table.name(), Output.count(rows, "row"))
        : "%s has %s at the source and %s at the target"
            .formatted(table.name(), Output.count(rows, "row"), Output.count(target.rows, "row"));
  }

  static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }

  private static final class Sum {
    private final MessageDigest row = sha256();
    private final LongAdder progress;
    private long rows;
    private long high;
    private long low;

    Sum(LongAdder progress) {
      this.progress = progress;
    }

    /// A message may hold several rows or a part of one. Line ends within values are escaped.
    void add(byte[] bytes) {
      int from = 0;
      for (int at = 0; at < bytes.length; at++) {
        if (bytes[at] == '\n') {
          row.update(bytes, from, at - from);
          ByteBuffer hash = ByteBuffer.wrap(row.digest());
          high += hash.getLong();
          low += hash.getLong();
          rows++;
          progress.increment();
          from = at + 1;
        }
      }
      row.update(bytes, from, bytes.length - from);
    }
  }
}
