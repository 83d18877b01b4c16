package io.massifdb.distribution.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.distribution.harness.Ports;
import io.massifdb.distribution.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The README's commands, pasted into bash, and the manual's SQL with the output that it shows. The
/// commands run in an empty folder, and free ports stand in for those of the text.
class ManualIT {
  private static final String DEMO = "./massif demo\n";
  private static final String CLUSTER = "join=";

  /// Blocks that would run Maven within Maven, or need Docker, and what covers them instead.
  private static final Map<String, String> COVERED_ELSEWHERE =
      Map.of(
          "mvn verify\n",
          "the build that runs this test",
          "./massif package\n",
          "InstallIT",
          "docker compose up\n",
          "docker.sh");

  /// Their SQL runs in this order, in one session of the demo.
  private static final List<String> SQL_PAGES =
      List.of(
          "docs/guide/tutorial.md",
          "docs/sql/schema-design.md",
          "docs/sql/transactions.md",
          "docs/sql/row-ttl.md",
          "docs/sql/vectors.md",
          "docs/sql/vector-indexes.md",
          "docs/sql/prepared-transactions.md",
          "docs/guide/tenants.md",
          "docs/operations/undo.md");

  private static final Pattern PORT = Pattern.compile("(?<=127\\.0\\.0\\.1:)\\d+");
  private static final String END_OF_BLOCK = "end-of-block";

  @TempDir private Path directory;

  @BeforeEach
  void provideTheLauncher() throws IOException {
    Path launcher = directory.resolve("massif");
    Files.writeString(launcher, "#!/bin/sh\nexec '" + Program.MASSIF + "' \"$@\"\n");
    assertThat(launcher.toFile().setExecutable(true)).isTrue();
  }

  @Test
  void everyCommandOfTheReadmeIsCovered() throws IOException {
    List<String> others =
        commands("README.md").stream()
            .filter(code -> !code.equals(DEMO) && !code.startsWith(CLUSTER))
            .toList();
    assertThat(others).containsExactlyInAnyOrderElementsOf(COVERED_ELSEWHERE.keySet());
  }

  @Test
  void theDemoAnswersAsTheManualShows() throws Exception {
    assertThat(commands("README.md")).contains(DEMO);
    assertThat(commands("docs/guide/tutorial.md")).contains(DEMO);
    List<CodeBlock> blocks = new ArrayList<>();
    StringBuilder input = new StringBuilder();
    for (String page : SQL_PAGES) {
      for (CodeBlock block : CodeBlock.of(page)) {
        if (block.language().equals("sql")) {
          blocks.add(block);
          input.append(block.code()).append("\\echo " + END_OF_BLOCK + "\n");
        }
      }
    }
    Files.writeString(directory.resolve("input.sql"), input);
    int port = Ports.reserve(6);

    String printed =
        paste(
                "%s --sql-port %d --http-port %d <input.sql 2>&1"
                    .formatted(DEMO.strip(), port, port + 3))
            .out();

    String[] outputs = printed.split(END_OF_BLOCK + "\n", -1);
    assertThat(outputs).as(printed).hasSize(blocks.size() + 1);
    SoftAssertions.assertSoftly(softly -> {
      for (int i = 0; i < blocks.size(); i++) {
        CodeBlock block = blocks.get(i);
        if (block.output().isEmpty()) {
          softly.assertThat(outputs[i]).as(block.place()).doesNotContain("ERROR", "WARNING");
        } else {
          softly.assertThat(trim(outputs[i])).as(block.place()).isEqualTo(trim(block.output()));
        }
      }
    });
  }

  @Test
  void theClusterOfTheReadmeStartsAndAnswers() throws Exception {
    List<String> cluster =
        commands("README.md").stream().filter(code -> code.startsWith(CLUSTER)).toList();
    assertThat(cluster).hasSize(1);

    String printed = paste(withFreePorts(cluster.getFirst())).succeeded();

    assertThat(printed).contains("is initialised");
    assertThat(printed.lines().filter(line -> line.matches(" +\\d \\| 127\\.0\\.0\\.1:\\d+ *")))
        .as(printed)
        .hasSize(3);
  }

  private static List<String> commands(String page) throws IOException {
    return CodeBlock.of(page).stream()
        .filter(block -> List.of("", "sh", "bash").contains(block.language()))
        .map(CodeBlock::code)
        .toList();
  }

  /// A default port may be somebody else's, so each command must name all that it uses.
  private static String withFreePorts(String code) {
    for (String command : code.replace("\\\n", " ").lines().toList()) {
      assertThat(command).containsPattern(PORT);
      if (command.contains("massif start")) {
        assertThat(command).contains("--sql 127.0.0.1:", "--rpc 127.0.0.1:", "--http 127.0.0.1:");
      }
    }
    Map<String, Integer> free = new HashMap<>();
    return PORT.matcher(code)
        .replaceAll(port -> "" + free.computeIfAbsent(port.group(), _ -> Ports.reserve(1)));
  }

  /// Stops at the first command that fails, and ends what the commands left running.
  private Program.Result paste(String code) throws Exception {
    Files.writeString(
        directory.resolve("pasted.sh"),
        """
        cd "$(dirname "$0")"
        trap 'kill -9 $(jobs -p) 2>/dev/null || true; wait 2>/dev/null' EXIT
        set -e
        """
            + code);
    List<String> bash = List.of("bash", directory.resolve("pasted.sh").toString());
    try (Program program = new Program(directory, Map.of(), bash)) {
      return program.await(Duration.ofMinutes(5));
    }
  }

  /// Editors remove the blanks at the ends of lines that the shell prints.
  private static String trim(String output) {
    return output.replaceAll("(?m) +$", "").stripTrailing();
  }
}
