package io.massifdb.importer;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/// The number of a table's rows and the sum of their hashes, which does not depend on their order.
///
/// The client hashes the text of `COPY`, so the check relies on no function of either server.
public record Checksum(long rows, long high, long low) {
  /// Takes a row as a line of `COPY` without its end, and the two halves of its hash.
  public interface Rows {
    void accept(byte[] line, long high, long low);
  }

  /// @param progress counts the rows as they arrive
  static Checksum of(Server server, Table table, LongAdder progress) throws ImportException {
    return of(server, query(table), progress);
  }

  static Checksum of(Server server, String query, LongAdder progress) throws ImportException {
    Sum sum = new Sum();
    read(server, query, progress, sum);
    return new Checksum(sum.rows, sum.high, sum.low);
  }

  static String query(Table table) {
    return "SELECT %s FROM ONLY %s".formatted(table.columns(), table.name());
  }

  /// Hashes the rows of a query, and holds only one at a time.
  public static void read(Server server, String query, LongAdder progress, Rows rows)
      throws ImportException {
    MessageDigest digest = sha256();
    ByteArrayOutputStream open = new ByteArrayOutputStream();
    // A message may hold several rows or a part of one. Line ends within values are escaped.
    server.copyOut(
        "COPY (" + query + ") TO STDOUT",
        bytes -> {
          int from = 0;
          for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] == '\n') {
              byte[] line;
              if (open.size() == 0) {
                line = Arrays.copyOfRange(bytes, from, at);
              } else {
                open.write(bytes, from, at - from);
                line = open.toByteArray();
                open.reset();
              }
              ByteBuffer hash = ByteBuffer.wrap(digest.digest(line));
              rows.accept(line, hash.getLong(), hash.getLong());
              progress.increment();
              from = at + 1;
            }
          }
          open.write(bytes, from, bytes.length - from);
        });
  }

  /// Says how the target's table differs from this one of the source.
  String difference(Table table, Checksum target) {
    return rows == target.rows
        ? "%s has %s on both sides, but other values"
            .formatted(table.name(), Output.count(rows, "row"))
        : "%s has %s at the source and %s at the target"
            .formatted(table.name(), Output.count(rows, "row"), Output.count(target.rows, "row"));
  }

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JDK has SHA-256", e);
    }
  }

  private static final class Sum implements Rows {
    private long rows;
    private long high;
    private long low;

    @Override
    public void accept(byte[] line, long rowHigh, long rowLow) {
      rows++;
      high += rowHigh;
      low += rowLow;
    }
  }
}
