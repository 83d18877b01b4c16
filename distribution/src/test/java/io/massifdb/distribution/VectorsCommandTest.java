package io.massifdb.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.benchmarks.Workload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(120)
class VectorsCommandTest {
  private static final String URL = "jdbc:massif:embedded:mem:vectors";

  @TempDir Path folder;

  @Test
  void theIndexReachesTheRecallAlsoAfterHalfOfTheRowsWereReplaced() throws Exception {
    try (Connection _ = DriverManager.getConnection(URL)) {
      assertThat(run("--rows=3000")).isZero();
      assertThat(report()).filteredOn(line -> line.startsWith("At the recall 0.95: ")).hasSize(2);
      assertThat(report()).anyMatch(line -> line.startsWith("replace: 1500 rows "));
    }
  }

  @Test
  void theIndexReachesTheRecallIfItWasMadeBeforeTheRows() throws Exception {
    try (Connection _ = DriverManager.getConnection(URL)) {
      assertThat(run("--rows=3000", "--phases=create,index,insert,search")).isZero();
      assertThat(report()).anyMatch(line -> line.startsWith("search: 3000 rows"));
    }
  }

  @Test
  void phasesContinueOnTheTableAndRefuseWhatWouldFalsifyTheFigures() throws Exception {
    String file = "--file=" + fvecs(180);
    try (Connection connection = DriverManager.getConnection(URL)) {
      assertThat(run(file, "--rows=100", "--phases=load")).isZero();
      assertThat(run("--phases=replace")).as("other vectors than the table's").isOne();
      assertThat(run(file, "--phases=replace")).isZero();
      assertThat(rows(connection, "true")).isEqualTo(100);
      assertThat(rows(connection, "id < 100 AND number >= 100")).as("updated").isEqualTo(25);
      assertThat(rows(connection, "id >= 100")).as("inserted").isEqualTo(25);
      assertThat(run(file, "--phases=replace")).as("queries would become rows").isOne();
      assertThat(run(file, "--phases=search")).as("no index").isOne();
    }
    assertThat(run("--rows=1")).isEqualTo(2);
  }

  private int run(String... options) {
    Stream<String> common =
        Stream.of(
            "vectors",
            "--massif=" + URL,
            "--queries=30",
            "--warm-up=0",
            "--seconds=0",
            "--out=" + folder.resolve("report.md"));
    return Workload.run(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
  }

  private List<String> report() throws IOException {
    return Files.readAllLines(folder.resolve("report.md"));
  }

  private Path fvecs(int count) throws IOException {
    Random random = new Random(1);
    ByteBuffer bytes = ByteBuffer.allocate(16 * count).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < count; i++) {
      bytes.putInt(3).putFloat(random.nextFloat()).putFloat(random.nextFloat()).putFloat(1);
    }
    return Files.write(folder.resolve("small.fvecs"), bytes.array());
  }

  private static int rows(Connection connection, String condition) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet count =
            statement.executeQuery("SELECT count(*) FROM vector_items WHERE " + condition)) {
      assertThat(count.next()).isTrue();
      return count.getInt(1);
    }
  }
}
