package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;
import static io.massifdb.fuzzer.compare.CrossDifference.requireEqual;
import static io.massifdb.fuzzer.cross.CrossServers.COPY;
import static io.massifdb.fuzzer.cross.CrossServers.DATABASE;

import io.massifdb.fuzzer.compare.CrossContents;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import java.util.List;

/// Clones the database of a case and compares the clone with it. It then drops and truncates the
/// clone's tables, and has RESTORE undo each mistake.
final class CrossHistory {
  /// The step, as a comment in a printed script.
  static final String STEP =
      "-- MassifDB clones the database here, and undoes mistakes in the clone";

  private static final String KEYS =
      "SELECT concat_ws(' ', conrelid::regclass, conname, pg_get_constraintdef(oid))"
          + " FROM pg_constraint WHERE conrelid <> 0 AND conparentid = 0 ORDER BY 1";
  private static final String POSITIONS =
      "SELECT concat_ws(' ', sequencename, last_value) FROM pg_sequences ORDER BY 1";

  private final CrossServers servers;
  private final Server source;

  CrossHistory(CrossServers servers, Server source) {
    this.servers = servers;
    this.source = source;
  }

  void compare(List<String> tables) throws CrossDifference {
    try (Server copy = servers.massif().connect(COPY)) {
      require(source, "CREATE DATABASE " + COPY + " TEMPLATE " + DATABASE);
      requireSameRows("cloned", copy, tables);
      requireEqual(
          "cloned sequences",
          "the source",
          require(source, POSITIONS),
          "the clone",
          require(copy, POSITIONS));
      requireSameDump("cloned", "--no-sync");
      List<String> plain =
          require(
              copy,
              "SELECT oid::regclass::text FROM pg_class WHERE relnamespace = 'public'::regnamespace"
                  + " AND relkind IN ('r', 'p') AND NOT relispartition ORDER BY 1");
      if (!plain.isEmpty()) {
        undoMistakes(copy, plain, tables);
      }
    } finally {
      servers.massif().drop(COPY);
    }
  }

  private void undoMistakes(Server copy, List<String> plain, List<String> tables)
      throws CrossDifference {
    String all = String.join(", ", plain);
    undo(copy, "DROP TABLE " + all + " CASCADE");
    requireSameRows("undropped", copy, tables);
    requireSameDump("undropped", "--table=public.*");

    // TRUNCATE triggers would add rows.
    for (String table :
        require(
            copy,
            "SELECT DISTINCT tgrelid::regclass::text FROM pg_trigger WHERE NOT tgisinternal AND"
                + " tgtype & 32 <> 0")) {
      require(copy, "ALTER TABLE " + table + " DISABLE TRIGGER USER");
    }
    undo(copy, "TRUNCATE " + all + " RESTART IDENTITY");
    requireSameRows("refilled", copy, tables);

    undo(copy, "DROP TABLE " + plain.getLast() + " CASCADE");
    requireSameRows("undropped", copy, tables);
    requireEqual(
        "undropped keys", "the source", require(source, KEYS), "the clone", require(copy, KEYS));
  }

  private static void undo(Server copy, String mistake) throws CrossDifference {
    require(copy, "SELECT pg_sleep(0.002)");
    String moment = require(copy, "SELECT massif_cluster_time()::text").getFirst();
    require(copy, "SELECT pg_sleep(0.002)");
    require(copy, mistake);
    require(copy, "RESTORE TABLE public.* AS OF SYSTEM TIME '" + moment + "'");
  }

  private void requireSameRows(String kind, Server copy, List<String> tables)
      throws CrossDifference {
    requireEqual(
        kind + " rows",
        "the source",
        CrossContents.rows(source, tables),
        "the clone",
        CrossContents.rows(copy, tables));
    CrossContents.check(copy, tables, "CHECK TABLE of " + kind + " tables");
  }

  private void requireSameDump(String kind, String option) throws CrossDifference {
    requireEqual(
        kind + " schema", "the source", dump(option, DATABASE), "the clone", dump(option, COPY));
  }

  private List<String> dump(String option, String database) throws CrossDifference {
    return CrossDump.lines(servers.pgDump(), servers.massif(), "--schema-only", option, database);
  }
}
