package io.massifdb.sqlengine.state.footprint;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlengine.state.footprint.BlockerHint.Act;
import io.massifdb.systemcatalog.state.Activity.Party;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Which statement of a transaction locked or wrote which key. Its size is bounded: the first keys
/// are kept as hashes, the others as one span for each statement. Thread-safe.
final class Footprint {
  private static final int KEYS_MAX = 256;
  private static final int SPANS_MAX = 32;

  // Flags in the low bits of a hash.
  private static final int WRITTEN = 1;
  private static final int SPECULATIVE = 2;

  private final int pid;
  private final String user;
  private final ReentrantLock lock = new ReentrantLock();
  private int[] hashes = new int[4];
  private String[] statements = new String[4];
  private int keys;
  private List<Spanned> spans = List.of();
  private String last = "";
  private int bytes = 256;

  private record Spanned(KeySpan span, boolean speculative, String statement) {}

  Footprint(int pid, String user) {
    this.pid = pid;
    this.user = user;
  }

  void add(Key key, Act act, String statement) {
    lock.lock();
    try {
      if (keys == KEYS_MAX) {
        widen(KeySpan.of(key), act == Act.SPECULATES, statement);
        return;
      }
      if (keys == hashes.length) {
        hashes = Arrays.copyOf(hashes, keys * 4);
        statements = Arrays.copyOf(statements, keys * 4);
      }
      hashes[keys] =
          hash(key)
              | switch (act) {
                case SPECULATES -> SPECULATIVE;
                case LOCKS -> 0;
                case WRITES -> WRITTEN;
              };
      statements[keys++] = statement;
      count(statement, 16);
    } finally {
      lock.unlock();
    }
  }

  void add(KeySpan span, Act act, String statement) {
    if (span.isPoint()) {
      add(span.start(), act, statement);
      return;
    }
    lock.lock();
    try {
      widen(span, act == Act.SPECULATES, statement);
    } finally {
      lock.unlock();
    }
  }

  private void widen(KeySpan span, boolean speculative, String statement) {
    if (!spans.isEmpty()
        && spans.getLast().speculative == speculative
        && spans.getLast().statement.equals(statement)) {
      KeySpan before = spans.getLast().span;
      if (!before.contains(span)) {
        spans.set(spans.size() - 1, new Spanned(before.hull(span), speculative, statement));
      }
    } else if (spans.size() < (speculative ? SPANS_MAX / 2 : SPANS_MAX)) {
      spans = new ArrayList<>(spans);
      spans.add(new Spanned(span, speculative, statement));
      count(statement, 128 + span.start().length() + span.end().length());
    }
  }

  private void count(String statement, int more) {
    bytes += more + (statement.equals(last) ? 0 : statement.length());
    last = statement;
  }

  /// FNV-1a; [Key#hashCode] is the same for neighbouring numbers such as 31 and 256.
  private static int hash(Key key) {
    int hash = 0x811C9DC5;
    for (byte next : key.bytes()) {
      hash = (hash ^ (next & 0xFF)) * 0x01000193;
    }
    return hash << 2;
  }

  int bytes() {
    lock.lock();
    try {
      return bytes;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the statement that did `act` to the key, or null if it is unknown. A write is
  /// attributed to the last statement that wrote the key, and a lock to the first that locked it.
  @Nullable Party at(Key key, Act act) {
    lock.lock();
    try {
      String found = act == Act.WRITES ? lastWriter(key) : null;
      boolean speculative = act == Act.SPECULATES;
      if (found == null) {
        found = locker(key, speculative);
      }
      if (found == null && act != Act.WRITES) {
        found = locker(key, !speculative);
      }
      return found == null ? null : new Party(pid, user, found);
    } finally {
      lock.unlock();
    }
  }

  private @Nullable String lastWriter(Key key) {
    int wanted = hash(key) | WRITTEN;
    for (int i = keys - 1; i >= 0; i--) {
      if (hashes[i] == wanted) {
        return statements[i];
      }
    }
    return null;
  }

  private @Nullable String locker(Key key, boolean speculative) {
    int wanted = hash(key) | (speculative ? SPECULATIVE : 0);
    for (int i = 0; i < keys; i++) {
      if ((hashes[i] & ~WRITTEN) == wanted) {
        return statements[i];
      }
    }
    for (Spanned spanned : spans.reversed()) {
      if (spanned.speculative == speculative && spanned.span.contains(key)) {
        return spanned.statement;
      }
    }
    return null;
  }
}
