package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;
import static io.massifdb.fuzzer.compare.CrossDifference.requireEqual;
import static io.massifdb.fuzzer.cross.CrossServers.COPY;
import static io.massifdb.fuzzer.cross.CrossServers.DATABASE;

import io.massifdb.fuzzer.compare.CrossContents;
import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Takes the backups of a case, restores their chain at its end and compares that with the source.
final class CrossBackup {
  /// The psql variable that stands for the directory in a printed script.
  static final String PLACE = ":'backups'";

  private final CrossServers servers;
  private final Server source;
  private final Consumer<String> script;
  private String target = "";

  CrossBackup(CrossServers servers, Server source, Consumer<String> script) {
    this.servers = servers;
    this.source = source;
    this.script = script;
  }

  void take(String backup) throws CrossDifference {
    // Shrinking may have removed the full backup.
    if (target.isEmpty() && backup.contains(" LATEST ")) {
      return;
    }
    target = backup.substring("BACKUP ".length(), backup.indexOf(" INTO "));
    run(backup);
  }

  void compare() throws CrossDifference {
    if (target.isEmpty()) {
      return;
    }
    run("BACKUP " + target + " INTO LATEST IN " + PLACE);
    boolean whole = target.startsWith("DATABASE");
    try (Server copy = servers.massif().connect(COPY)) {
      if (!whole) {
        run("CREATE DATABASE " + COPY);
      }
      run(
          "RESTORE %s FROM LATEST IN %s WITH %s = '%s'"
              .formatted(target, PLACE, whole ? "new_db_name" : "into_db", COPY));
      List<String> tables =
          whole
              ? CrossContents.tables(source)
              : Stream.of(target.split(",? ")).filter(name -> name.matches("t\\d")).toList();
      requireEqual(
          "restored rows",
          "the source",
          CrossContents.rows(source, tables),
          "the restored copy",
          CrossContents.rows(copy, tables));
      CrossContents.check(copy, tables, "CHECK TABLE after RESTORE");
      compareSequences(copy);
      if (whole) {
        requireEqual(
            "restored schema", "the source", schema(DATABASE), "the restored copy", schema(COPY));
      }
    } finally {
      servers.massif().drop(COPY);
    }
  }

  /// A restored sequence may skip values, but must not repeat any.
  private void compareSequences(Server copy) throws CrossDifference {
    for (String name : require(copy, "SELECT sequencename FROM pg_sequences")) {
      String next = "SELECT nextval('" + name + "')";
      long original = Long.parseLong(require(source, next).getFirst());
      long restored = Long.parseLong(require(copy, next).getFirst());
      if (restored < original) {
        throw new CrossDifference(
            "restored sequence",
            "%s gives %d, and %d in the source".formatted(name, restored, original));
      }
    }
  }

  private List<String> schema(String database) throws CrossDifference {
    return CrossDump.lines(servers.pgDump(), servers.massif(), "--schema-only", database);
  }

  private void run(String sql) throws CrossDifference {
    script.accept(sql);
    require(
        source, sql.replace(PLACE, "'" + servers.backups().toString().replace("'", "''") + "'"));
  }
}
