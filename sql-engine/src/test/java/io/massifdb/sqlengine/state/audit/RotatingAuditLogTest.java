package io.massifdb.sqlengine.state.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import io.massifdb.testkit.VirtualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RotatingAuditLogTest {
  private static final int BYTES_MAX = 8000;

  @TempDir Path directory;
  private final Timeline timeline = new Timeline(new SeededRandom(1));
  private final VirtualClock clock =
      new VirtualClock(timeline, new SimulatedScheduler(timeline, "node"));

  @Test
  void theNewestEventsAreKeptInOrderWithinTheBound() throws IOException {
    FileDisk disk = new FileDisk(directory);
    try (AuditLog log = new RotatingAuditLog(disk, clock, BYTES_MAX)) {
      for (int i = 0; i < 200; i++) {
        log.record(event(i));
      }
    }
    assertThat(disk.list("")).hasSize(8);
    List<String> lines = new ArrayList<>();
    for (String name : disk.list("").reversed()) {
      assertThat(disk.size(name)).isLessThanOrEqualTo(BYTES_MAX / 8);
      lines.addAll(Files.readAllLines(directory.resolve(name)));
    }
    for (int i = 0; i < lines.size(); i++) {
      assertThat(lines.get(i)).endsWith(":" + (200 - lines.size() + i) + "}");
    }
  }

  @Test
  void aRestartAppendsBehindATornLine() throws IOException {
    Path file = Files.writeString(directory.resolve("audit.log"), "{\"ti");
    try (AuditLog log = new RotatingAuditLog(new FileDisk(directory), clock, BYTES_MAX)) {
      log.record(event(1));
    }
    assertThat(Files.readAllLines(file)).hasSize(2).last().asString().startsWith("{\"time\":");
  }

  @Test
  void eventsThatCannotBeWrittenAreCounted() throws IOException {
    Path gone = directory.resolve("gone");
    try (RotatingAuditLog log = new RotatingAuditLog(new FileDisk(gone), clock, 8)) {
      log.record(event(1));
      Files.delete(gone.resolve("audit.log"));
      Files.delete(gone);
      log.record(event(2));
      Files.createDirectory(gone);
      log.record(event(3));
      assertThat(log.lostEvents()).isEqualTo(1);
    }
    assertThat(Files.readString(gone.resolve("audit.log"))).endsWith(":3}\n");
  }

  private static AuditEvent event(int number) {
    return AuditEvent.of(AuditEvent.Kind.ADMIN).with("number", number);
  }
}
