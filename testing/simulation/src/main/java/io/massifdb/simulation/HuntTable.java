package io.massifdb.simulation;

import io.massifdb.simulation.bugs.PlantedBug;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The results of a hunt, written one line per seed, so that a stopped hunt can resume.
final class HuntTable {
  private final @Nullable Path file;
  private final List<Row> rows = new ArrayList<>();

  /// `anomaly` is empty when the seed passed in spite of the bug.
  private record Row(PlantedBug bug, long seed, String anomaly) {
    static Row parse(String line) {
      String[] cells = line.split("\t", -1);
      return new Row(PlantedBug.valueOf(cells[0]), Long.parseLong(cells[1]), cells[2]);
    }
  }

  private HuntTable(@Nullable Path file) {
    this.file = file;
  }

  static HuntTable open(@Nullable Path file) throws IOException {
    HuntTable table = new HuntTable(file);
    if (file != null && Files.exists(file)) {
      Files.readAllLines(file, StandardCharsets.UTF_8).stream()
          .map(Row::parse)
          .forEach(table.rows::add);
    }
    return table;
  }

  /// Null: the seed passed.
  void add(PlantedBug bug, long seed, @Nullable String failure) throws IOException {
    Row row = new Row(bug, seed, failure == null ? "" : shortened(failure));
    rows.add(row);
    if (file != null) {
      Files.writeString(
          file,
          bug + "\t" + seed + "\t" + row.anomaly + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }

  int seeds(PlantedBug bug) {
    return of(bug).size();
  }

  /// How many seeds each detection took.
  List<Integer> detections(PlantedBug bug) {
    List<Integer> detections = new ArrayList<>();
    int since = 0;
    for (Row row : of(bug)) {
      since++;
      if (!row.anomaly.isEmpty()) {
        detections.add(since);
        since = 0;
      }
    }
    return detections;
  }

  private List<Row> of(PlantedBug bug) {
    return rows.stream().filter(row -> row.bug == bug).toList();
  }

  /// In Markdown, the bugs that seeds find soonest first.
  String summary(List<PlantedBug> bugs) {
    StringBuilder text =
        new StringBuilder(
            "| bug | what is wrong | found by seeds | median of the seeds until found | first seen"
                + " as | test that finds it |\n"
                + "|---|---|---|---|---|---|\n");
    bugs.stream()
        .sorted(Comparator.comparingInt(this::median))
        .forEach(bug -> text.append(row(bug)));
    return text.toString();
  }

  private String row(PlantedBug bug) {
    int detections = detections(bug).size();
    String first =
        of(bug).stream().map(Row::anomaly).filter(it -> !it.isEmpty()).findFirst().orElse("");
    // Without the values.
    String kind = first.replaceFirst(",? *[:\\[{].*", "").strip();
    String test = bug.test();
    return "| %s | %s | %s | %s | %s | %s |\n"
        .formatted(
            bug,
            bug.meaning(),
            (detections == 0 ? "not in " : detections + " times in ") + seeds(bug),
            detections == 0 ? "" : median(bug),
            kind,
            test == null ? "" : "`" + test.substring(test.lastIndexOf('.') + 1) + "`");
  }

  /// Returns the median number of seeds per detection; a bug that was not found sorts last.
  private int median(PlantedBug bug) {
    List<Integer> detections = detections(bug).stream().sorted().toList();
    return detections.isEmpty() ? Integer.MAX_VALUE : detections.get(detections.size() / 2);
  }

  private static String shortened(String failure) {
    String line =
        failure.startsWith("1") || failure.contains(" transactions (")
            ? failure.lines().skip(1).findFirst().orElse(failure)
            : failure.lines().findFirst().orElse("");
    return String.format(Locale.ROOT, "%.110s", line).replaceAll("[|\t]", "/");
  }
}
