package io.massifdb.server.seam.archive;

import static io.massifdb.server.seam.archive.DestinationContract.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.testkit.SimulatedDestinations;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeDestinationsTest {
  @Test
  void aCallerDoesNotWaitForEverForStorageThatHangs() {
    SimulatedDestinations storage = new SimulatedDestinations();
    CompletableFuture<Void> gate = new CompletableFuture<>();
    storage.beforeEach((_, _) -> gate.join());
    Destination destination = new DetachedDestination(storage.open("sim://c"), Duration.ZERO);

    assertRefused(Kind.UNAVAILABLE, "did not answer", () -> destination.list(""));
    gate.complete(null);
  }

  /// As in embedded mode.
  @Test
  void withoutTheSdkOnlyS3IsRefused() throws Exception {
    URL[] modules =
        Stream.of(NodeDestinations.class, Destination.class)
            .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
            .toArray(URL[]::new);
    try (var loader = new URLClassLoader(modules, ClassLoader.getPlatformClassLoader())) {
      Class<?> rules = loader.loadClass(DirectoryRules.class.getName());
      Class<?> type = loader.loadClass(NodeDestinations.class.getName());
      Object node = type.getConstructor(rules).newInstance(rules.getField("ANYWHERE").get(null));
      Method open = type.getMethod("open", String.class);
      String s3 =
          "s3://bucket?AWS_ACCESS_KEY_ID=a&AWS_SECRET_ACCESS_KEY=b&AWS_ENDPOINT=http://127.0.0.1";

      assertThat(open.invoke(node, "/backups")).isNotNull();
      assertThatThrownBy(() -> open.invoke(node, s3)).cause().hasMessageContaining("class path");
    }
  }
}
