package io.massifdb.shell.terminal;

import io.massifdb.shell.connection.Link;
import io.massifdb.shell.output.ResultTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The names for completion. They are read at the first Tab after they may have changed, on a
/// connection of their own: the user's may be in a failed transaction, and a key press must not
/// wait for a node that hangs.
final class SchemaNames {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration AGE_MAX = Duration.ofMinutes(1);
  private static final String LIMIT = " LIMIT 100000";
  private static final String RELATIONS =
      "SELECT c.oid, n.nspname, c.relname, c.relkind, pg_catalog.pg_table_is_visible(c.oid)"
          + " FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace";
  private static final String COLUMNS =
      "SELECT attrelid, attname FROM pg_catalog.pg_attribute WHERE attnum > 0 AND NOT attisdropped";

  /// The kinds of names that are plain lists, and their queries.
  enum Kind {
    SCHEMA("SELECT nspname FROM pg_catalog.pg_namespace"),
    DATABASE("SELECT datname FROM pg_catalog.pg_database"),
    ROLE("SELECT rolname FROM pg_catalog.pg_roles"),
    FUNCTION("SELECT DISTINCT proname FROM pg_catalog.pg_proc"),
    SETTING("SELECT lower(name) FROM pg_catalog.pg_settings");

    private final String query;

    Kind(String query) {
      this.query = query;
    }
  }

  /// `kind` is pg_class's relkind; `visible`: it needs no schema before it.
  record Relation(String schema, String name, String kind, boolean visible, List<String> columns) {}

  record Names(List<Relation> relations, Map<Kind, List<String>> lists) {
    List<String> of(Kind kind) {
      return lists.getOrDefault(kind, List.of());
    }
  }

  private final Supplier<Callable<Link>> connections;
  private final LongSupplier version;
  private Names names = new Names(List.of(), Map.of());
  private @Nullable FutureTask<Names> loading;
  private long loadedVersion = -1;
  private long loadedNanos;

  SchemaNames(Supplier<Callable<Link>> connections, LongSupplier version) {
    this.connections = connections;
    this.version = version;
  }

  Names get() {
    if (loadedVersion != version.getAsLong()
        || System.nanoTime() - loadedNanos > AGE_MAX.toNanos()) {
      loadedVersion = version.getAsLong();
      loadedNanos = System.nanoTime();
      Callable<Link> connection = connections.get();
      loading = new FutureTask<>(() -> load(connection));
      Thread.ofPlatform().daemon().name("massif-completion").start(loading);
    }
    if (loading != null) {
      try {
        names =
            loading.get(
                Math.max(0, loadedNanos + PATIENCE.toNanos() - System.nanoTime()),
                TimeUnit.NANOSECONDS);
      } catch (ExecutionException | TimeoutException e) {
        // Completion goes on with what it knows; the user's own statements report the error.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return names;
  }

  private static Names load(Callable<Link> connection) throws Exception {
    try (Link link = connection.call()) {
      Map<String, List<String>> columns = new HashMap<>();
      ResultTable found = link.run(COLUMNS + LIMIT);
      for (int row = 0; row < found.rows().size(); row++) {
        columns
            .computeIfAbsent(found.value(row, 0, ""), _ -> new ArrayList<>())
            .add(found.value(row, 1, ""));
      }
      List<Relation> relations = new ArrayList<>();
      found = link.run(RELATIONS + LIMIT);
      for (int row = 0; row < found.rows().size(); row++) {
        relations.add(
            new Relation(
                found.value(row, 1, ""),
                found.value(row, 2, ""),
                found.value(row, 3, ""),
                found.value(row, 4, "").equals("t"),
                columns.getOrDefault(found.value(row, 0, ""), List.of())));
      }
      Map<Kind, List<String>> lists = new EnumMap<>(Kind.class);
      for (Kind kind : Kind.values()) {
        lists.put(
            kind,
            link.run(kind.query + LIMIT).rows().stream()
                .map(row -> String.valueOf(row.getFirst()))
                .toList());
      }
      return new Names(relations, lists);
    }
  }
}
