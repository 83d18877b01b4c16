package io.massifdb.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.seam.Disk.Space;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.server.seam.SystemClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskWatchTest {
  private final SystemClock clock = new SystemClock();

  @TempDir private Path directory;

  @AfterEach
  void stopClock() {
    clock.close();
  }

  @Test
  void aQuotaCountsOnlyWhereItIsLessThanTheFileSystem() throws IOException {
    Files.write(Files.createDirectory(directory.resolve("raft")).resolve("a"), new byte[700]);
    Files.write(directory.resolve("b"), new byte[200]);
    DiskWatch watch = new DiskWatch(new FileDisk(directory), clock);
    long whole = Files.getFileStore(directory).getTotalSpace();

    assertThat(watch.space().orElseThrow().capacityBytes()).isEqualTo(whole);
    watch.quota(1000);
    assertThat(watch.space()).contains(new Space(1000, 100));
    watch.quota(500);
    assertThat(watch.space()).contains(new Space(500, 0));
    watch.quota(Long.MAX_VALUE);
    assertThat(watch.space().orElseThrow().capacityBytes()).isEqualTo(whole);
  }

  @Test
  void theWarningStandsUntilThereIsClearlyRoomAgain() throws IOException {
    DiskWatch watch = new DiskWatch(new FileDisk(directory), clock);

    assertThat(watch.check(new Space(100, 16))).isFalse();
    assertThat(watch.check(new Space(100, 14))).isTrue();
    assertThat(watch.check(new Space(100, 16))).isTrue();
    assertThat(watch.check(new Space(100, 20))).isFalse();
  }
}
