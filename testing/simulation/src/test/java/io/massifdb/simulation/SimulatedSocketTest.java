package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SimulatedSocketTest {
  @Test
  void bytesKeepTheirOrderThroughAPauseOfTheServer() {
    SeededRandom random = new SeededRandom(1);
    Timeline timeline = new Timeline(random);
    SimulatedScheduler server = new SimulatedScheduler(timeline, "n1");
    SimulatedSocket socket = new SimulatedSocket(timeline, server, random, null);
    server.pause();
    for (byte i = 0; i < 20; i++) {
      socket.send(new byte[] {i});
    }
    timeline.runFor(Duration.ofSeconds(1));
    server.resume();
    timeline.runFor(Duration.ofSeconds(1));
    for (byte i = 0; i < 20; i++) {
      assertThat(socket.poll()).containsExactly(i);
    }
  }
}
