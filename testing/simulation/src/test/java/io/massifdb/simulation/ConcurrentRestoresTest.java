package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.backup.manifest.BackupCollection;
import io.massifdb.kvapi.archive.Destination;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A restore is checked with provisional ids, which another one may take at that moment.
@Tag("slow")
class ConcurrentRestoresTest {
  private static final String RESTORE =
      "RESTORE DATABASE massif FROM LATEST IN 'sim://%s' WITH new_db_name = '%s'";

  private final ThreeSessions s = new ThreeSessions();

  /// A backup without its files passes that check and then takes no ids, so it can be tried at
  /// every moment of the other restores.
  @Test
  void theObjectsOfAnotherRestoreAreNotInTheWay() {
    s.play(() -> {
      s.a.run(
          "BACKUP DATABASE massif INTO 'sim://whole'", "BACKUP DATABASE massif INTO 'sim://lost'");
      Destination lost = s.world.cluster().destinations().open("sim://lost");
      lost.list(new BackupCollection(lost).chains().getFirst()).stream()
          .filter(file -> !file.name().endsWith("manifest.mbk"))
          .forEach(file -> lost.delete(file.name()));
      String alone = s.b.outcome(RESTORE.formatted("lost", "never"));
      assertThat(alone).contains("missing");

      AtomicBoolean done = new AtomicBoolean();
      s.world.spawn(
          "restores",
          () -> {
            for (int i = 0; i < 6; i++) {
              s.a.run(RESTORE.formatted("whole", "copy" + i));
            }
            done.set(true);
          });
      Set<String> outcomes = new TreeSet<>();
      while (!done.get()) {
        outcomes.add(s.b.outcome(RESTORE.formatted("lost", "never")));
      }
      assertThat(outcomes).containsExactly(alone);
    });
  }
}
