package io.massifdb.server.seam.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDestinations;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SimulatedDestinationsTest extends DestinationContract {
  private final SimulatedDestinations storage = new SimulatedDestinations();

  @Override
  Destination open(String collection) {
    return storage.open("sim://" + collection);
  }

  @Test
  void aWriteThatFailsMayHaveTakenEffect() {
    storage.setFailureRate(0.5);
    Set<Boolean> written = new HashSet<>();
    try (SystemClock clock = new SystemClock()) {
      Destination faulty = storage.through(clock, new SeededRandom(1)).open("sim://c");
      for (int i = 0; i < 50; i++) {
        try {
          faulty.put(i + ".mbk", bytes("x"));
        } catch (ArchiveException e) {
          assertThat(e.isTransient()).isTrue();
          written.add(open("c").get(i + ".mbk", 1).isPresent());
        }
      }
    }
    assertThat(written).containsExactlyInAnyOrder(true, false);
  }
}
