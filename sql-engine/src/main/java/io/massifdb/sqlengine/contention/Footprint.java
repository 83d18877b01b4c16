package io.massifdb.sqlengine.contention;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.sqlfrontend.system.activity.Activity.Party;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Which statement of a transaction locked or wrote which key. Its size is bounded: the first keys
 * are kept as hashes, the others as one span for each statement. Thread-safe.
 */
final class Footprint {
  private static final int KEYS_MAX = 256;
  private static final int SPANS_MAX = 32;
  private static final int WRITTEN = 1;

  private final int pid;
  private final String user;
  private final ReentrantLock lock = new ReentrantLock();
  private int[] hashes = new int[4];
  private String[] statements = new String[4];
  private int keys;
  private List<Spanned> spans = List.of();
  private String last = "";
  private int bytes = 256;

  private record Spanned(KeySpan span, String statement) {}

  Footprint(int pid, String user) {
    this.pid = pid;
    this.user = user;
  }

  void add(Key key, boolean written, String statement) {
    lock.lock();
    try {
      if (keys == KEYS_MAX) {
        widen(KeySpan.of(key), statement);
        return;
      }
      if (keys == hashes.length) {
        hashes = Arrays.copyOf(hashes, keys * 4);
        statements = Arrays.copyOf(statements, keys * 4);
      }
      hashes[keys] = hash(key) | (written ? WRITTEN : 0);
      statements[keys++] = statement;
      count(statement, 16);
    } finally {
      lock.unlock();
    }
  }

  void add(KeySpan span, String statement) {
    lock.lock();
    try {
      widen(span, statement);
    } finally {
      lock.unlock();
    }
  }

  private void widen(KeySpan span, String statement) {
    if (!spans.isEmpty() && spans.getLast().statement.equals(statement)) {
      KeySpan before = spans.getLast().span;
      if (!before.contains(span)) {
        Key start = before.start().compareTo(span.start()) < 0 ? before.start() : span.start();
        Key end = before.end().compareTo(span.end()) > 0 ? before.end() : span.end();
        spans.set(spans.size() - 1, new Spanned(new KeySpan(start, end), statement));
      }
    } else if (spans.size() < SPANS_MAX) {
      spans = new ArrayList<>(spans);
      spans.add(new Spanned(span, statement));
      count(statement, 128 + span.start().length() + span.end().length());
    }
  }

  private void count(String statement, int more) {
    bytes += more + (statement.equals(last) ? 0 : statement.length());
    last = statement;
  }

  /** FNV-1a; {@link Key#hashCode} is the same for neighbouring numbers such as 31 and 256. */
  private static int hash(Key key) {
    int hash = 0x811C9DC5;
    for (byte next : key.bytes()) {
      hash = (hash ^ (next & 0xFF)) * 0x01000193;
    }
    return hash << 1;
  }

  /** About how much memory it keeps. */
  int bytes() {
    lock.lock();
    try {
      return bytes;
    } finally {
      lock.unlock();
    }
  }

  /**
   * With the last statement that wrote the key, else the first that locked it; null if it is not
   * known which did.
   */
  @Nullable Party at(Key key) {
    int hash = hash(key);
    lock.lock();
    try {
      String found = null;
      for (int i = 0; i < keys; i++) {
        if (hashes[i] == (hash | WRITTEN) || (hashes[i] == hash && found == null)) {
          found = statements[i];
        }
      }
      for (Spanned spanned : spans.reversed()) {
        if (found == null && spanned.span.contains(key)) {
          found = spanned.statement;
        }
      }
      return found == null ? null : new Party(pid, user, found);
    } finally {
      lock.unlock();
    }
  }
}
