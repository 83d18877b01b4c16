package io.massifdb.fuzzer.cross;

import static io.massifdb.fuzzer.compare.CrossDifference.require;
import static io.massifdb.fuzzer.compare.CrossDifference.requireEqual;

import io.massifdb.fuzzer.compare.CrossDifference;
import io.massifdb.fuzzer.compare.Server;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Plays reads of the past, which PostgreSQL lacks. Both servers copy a table into a temporary
/// table `markN`. For `t AS OF SYSTEM TIME :'markN'` PostgreSQL then reads that copy, and MassifDB
/// the table at the time of the copy. For `:'now'` PostgreSQL reads the table itself, so its
/// privileges and policies apply.
final class CrossPast {
  static final String NOW = "now";

  /// The versions of each row cost several plans. One statement for all rows of a copy could pass
  /// the timeout on a busy machine, which is meant for statements that hang.
  private static final int SLICES = 4;

  private static final Pattern COPY =
      Pattern.compile("CREATE TEMP TABLE (mark\\d+) AS .* FROM (\\w+)");
  private static final Pattern READ = Pattern.compile("(\\w+) AS OF SYSTEM TIME :'(\\w+)'");
  private static final String TIME = "SELECT massif_cluster_time()";

  private final Server massif;
  private final Consumer<String> printLine;
  private final Map<String, Mark> marks = new TreeMap<>();

  /// @param key the oid of the table's primary key then, if it had one
  private record Mark(String time, List<String> key) {}

  CrossPast(Server massif, Consumer<String> printLine) {
    this.massif = massif;
    this.printLine = printLine;
  }

  static String clause(String mark) {
    return " AS OF SYSTEM TIME :'" + mark + "'";
  }

  String forPostgres(String sql) {
    return READ.matcher(sql).replaceAll(it -> it.group(2).equals(NOW) ? "$1" : "$2");
  }

  String forMassif(String sql) throws CrossDifference {
    Matcher read = READ.matcher(sql);
    if (!read.find()) {
      return sql;
    }
    String name = read.group(2);
    Mark mark = name.equals(NOW) ? new Mark(time(NOW), List.of()) : marks.get(name);
    if (mark == null) {
      return forPostgres(sql); // shrinking has removed the copy, so both servers fail
    }
    printLine.accept("-- In PostgreSQL: " + forPostgres(sql));
    return sql.replace(":'" + name + "'", "'" + mark.time() + "'");
  }

  void succeeded(String sql, Consumer<String> count) throws CrossDifference {
    if (READ.matcher(sql).find()) {
      count.accept("statements that read the past");
    }
    Matcher copy = COPY.matcher(sql);
    if (copy.matches()) {
      String key =
          "SELECT oid FROM pg_constraint WHERE contype = 'p' AND conrelid = '%s'::regclass"
              .formatted(copy.group(2));
      marks.put(copy.group(1), new Mark(time(copy.group(1)), require(massif, key)));
    }
  }

  private String time(String variable) throws CrossDifference {
    printLine.accept(TIME + " AS " + variable + " \\gset");
    return require(massif, TIME).getFirst();
  }

  /// Each copied row must be among the versions of its key, if the table still has that key. The
  /// marks end here, since their copies are about to be dropped.
  void compareVersions() throws CrossDifference {
    for (Map.Entry<String, Mark> mark : marks.entrySet()) {
      for (String key : mark.getValue().key()) {
        compareVersions(mark.getKey(), mark.getValue().time(), key);
      }
    }
    marks.clear();
  }

  private void compareVersions(String copy, String time, String key) throws CrossDifference {
    String describe =
        "SELECT conrelid || ', ' || substring(pg_get_constraintdef(oid) FROM '\\((.*?)\\)')"
            + " FROM pg_constraint WHERE oid = ";
    for (String arguments : require(massif, describe + key)) {
      for (int slice = 0; slice < SLICES; slice++) {
        String rows =
            "%s WHERE ascii(md5(concat_ws(' ', id, n, s))) %% %d = %d"
                .formatted(copy, SLICES, slice);
        String versions =
            ("SELECT (SELECT concat_ws(' ', new_row->>'id', new_row->>'n', new_row->>'s') FROM"
                    + " massif_row_versions(%s) WHERE committed_at <= '%s' OR operation = 'EARLIER'"
                    + " LIMIT 1) FROM %s")
                .formatted(arguments, time, rows);
        requireEqual(
            "row versions",
            copy,
            require(massif, "SELECT concat_ws(' ', id, n, s) FROM " + rows),
            versions,
            require(massif, versions));
      }
    }
  }
}
