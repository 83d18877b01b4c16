package io.massifdb.importer.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.importer.BothSides;
import io.massifdb.importer.Checksum;
import io.massifdb.importer.ImportException;
import io.massifdb.importer.Output;
import io.massifdb.importer.Server;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Names some of the rows that make two checksums differ, in a few MiB for any number of rows.
///
/// One pass sums the rows' hashes in buckets, which the first bits of a key's hash choose. If a
/// bucket that differs has too many rows, a further pass divides it by the next bits. The last pass
/// keeps the keys of a few buckets that differ. No pass needs the rows in an order.
final class DifferingKeys {
  private static final int BUCKET_BITS = 14;
  private static final int BUCKETS = 1 << BUCKET_BITS;
  private static final int KEYS_KEPT = 10_000;
  private static final int KEYS_NAMED = 10;
  private static final int KEY_BYTES_SHOWN = 120;

  private final BothSides sides;
  private final String name;
  private final String query;
  private final List<String> key;

  /// The keys whose hash begins with these `bits` bits.
  private record Prefix(int bits, long value) {
    boolean covers(long hash) {
      return bits == 0 || hash >>> (Long.SIZE - bits) == value;
    }

    int bucket(long hash) {
      return (int) (hash << bits >>> (Long.SIZE - BUCKET_BITS));
    }

    Prefix of(int bucket) {
      return new Prefix(bits + BUCKET_BITS, value << BUCKET_BITS | bucket);
    }

    /// A bucket that is still large after so many bits holds many copies of few rows.
    boolean isDivisible() {
      return bits + 2 * BUCKET_BITS <= Long.SIZE;
    }
  }

  private static final class Buckets {
    final long[] rows = new long[BUCKETS];
    final long[] sums = new long[BUCKETS];
  }

  /// The rows of one key.
  private record Entry(String text, long rows, long sum) {
    Entry plus(Entry other) {
      return new Entry(text, rows + other.rows, sum + other.sum);
    }
  }

  private interface KeyedRows {
    void accept(long keyHash, long rowHash, byte[] line);
  }

  /// @param key the first columns of the query; if there are none, a row is its own key
  DifferingKeys(BothSides sides, String name, String query, List<String> key) {
    this.sides = sides;
    this.name = name;
    this.query = query;
    this.key = key;
  }

  /// Returns a line for each key, and a last one if more keys differ.
  List<String> find() throws ImportException {
    return findWithin(new Prefix(0, 0), false);
  }

  private List<String> findWithin(Prefix prefix, boolean moreOutside) throws ImportException {
    BothSides.Pair<Buckets> both =
        sides.read(name, (server, progress) -> buckets(server, progress, prefix));
    List<Integer> differing = new ArrayList<>();
    Set<Integer> chosen = new HashSet<>();
    long kept = 0;
    for (int i = 0; i < BUCKETS; i++) {
      if (both.original().rows[i] != both.copy().rows[i]
          || both.original().sums[i] != both.copy().sums[i]) {
        differing.add(i);
        long rows = Math.max(both.original().rows[i], both.copy().rows[i]);
        if (chosen.size() < KEYS_NAMED && (kept + rows <= KEYS_KEPT || !prefix.isDivisible())) {
          chosen.add(i);
          kept += rows;
        }
      }
    }
    if (chosen.isEmpty() && !differing.isEmpty()) {
      return findWithin(prefix.of(differing.getFirst()), moreOutside || differing.size() > 1);
    }
    List<String> lines =
        describe(sides.read(name, (server, progress) -> entries(server, progress, prefix, chosen)));
    List<String> shown = new ArrayList<>(lines.stream().sorted().limit(KEYS_NAMED).toList());
    if (moreOutside || differing.size() > chosen.size() || lines.size() > KEYS_NAMED) {
      shown.add("and more");
    }
    return shown;
  }

  private Buckets buckets(Server server, LongAdder progress, Prefix prefix) throws ImportException {
    Buckets buckets = new Buckets();
    read(
        server,
        progress,
        prefix,
        (keyHash, rowHash, _) -> {
          buckets.rows[prefix.bucket(keyHash)]++;
          buckets.sums[prefix.bucket(keyHash)] += rowHash;
        });
    return buckets;
  }

  private Map<Long, Entry> entries(
      Server server, LongAdder progress, Prefix prefix, Set<Integer> chosen)
      throws ImportException {
    Map<Long, Entry> entries = new HashMap<>();
    read(
        server,
        progress,
        prefix,
        (keyHash, rowHash, line) -> {
          if (chosen.contains(prefix.bucket(keyHash))) {
            entries.merge(keyHash, new Entry(keyText(line), 1, rowHash), Entry::plus);
          }
        });
    return entries;
  }

  private void read(Server server, LongAdder progress, Prefix prefix, KeyedRows rows)
      throws ImportException {
    MessageDigest digest = Checksum.sha256();
    Checksum.read(
        server,
        query,
        progress,
        (line, high, _) -> {
          digest.update(line, 0, keyLength(line));
          long keyHash = ByteBuffer.wrap(digest.digest()).getLong();
          if (prefix.covers(keyHash)) {
            rows.accept(keyHash, high, line);
          }
        });
  }

  /// `COPY` escapes the tabs within values.
  private int keyLength(byte[] line) {
    int fields = 0;
    for (int at = 0; at < line.length; at++) {
      if (line[at] == '\t' && ++fields == key.size()) {
        return at;
      }
    }
    return line.length;
  }

  private String keyText(byte[] line) {
    int length = keyLength(line);
    String values =
        new String(line, 0, Math.min(length, KEY_BYTES_SHOWN), UTF_8).replace("\t", ", ");
    return (key.isEmpty() ? "(" : "(" + String.join(", ", key) + ")=(")
        + values
        + (length > KEY_BYTES_SHOWN ? "...)" : ")");
  }

  private List<String> describe(BothSides.Pair<Map<Long, Entry>> both) {
    List<String> lines = new ArrayList<>();
    both.original()
        .forEach((hash, expected) -> {
          Entry found = both.copy().get(hash);
          if (!expected.equals(found)) {
            lines.add(expected.text() + " " + difference(expected, found));
          }
        });
    both.copy()
        .forEach((hash, found) -> {
          if (!both.original().containsKey(hash)) {
            lines.add(found.text() + " is only on the standby");
          }
        });
    return lines;
  }

  private String difference(Entry expected, @Nullable Entry found) {
    if (found == null) {
      return "is missing on the standby";
    }
    return key.isEmpty()
        ? "occurs %s on the primary and %s on the standby"
            .formatted(Output.count(expected.rows(), "time"), Output.count(found.rows(), "time"))
        : "has other values";
  }
}
