package io.massifdb.server.seam.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.server.embedded.FreePorts;
import io.massifdb.testkit.SeaweedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Against a real server.
@Tag("slow")
class S3DestinationTest extends DestinationContract {
  private static SeaweedServer server;

  private final NodeDestinations node =
      new NodeDestinations(
          DirectoryRules.NOWHERE,
          Map.of("AWS_ACCESS_KEY_ID", "reader", "AWS_SECRET_ACCESS_KEY", SeaweedServer.SECRET),
          Duration.ofSeconds(10));

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server =
        SeaweedServer.start(
                directory, FreePorts.addresses(8), new NodeDestinations(DirectoryRules.NOWHERE))
            .orElseGet(() -> abort("SeaweedFS is not installed"));
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  Destination open(String collection) {
    return node.open(server.uri(collection));
  }

  @Test
  void aPrefixMayHoldAnyLetter() {
    open("caf%C3%A9%20a+b").put("a/1.mbk", bytes("x"));
    assertThat(open("caf\u00e9 a%2Bb/").list("a")).hasSize(1);
  }

  @Test
  void keysComeFromTheEnvironmentOnRequest() {
    open("implicit").put("1.mbk", bytes("x"));
    Destination reader =
        node.open("s3://backups/implicit?AUTH=implicit&AWS_ENDPOINT=" + server.endpoint());

    assertThat(reader.get("1.mbk", 1)).isPresent();
    assertRefused(Kind.FORBIDDEN, "403", () -> reader.put("2.mbk", bytes("x")));
  }

  @Test
  void wrongKeysAreRefusedAndNotShown() {
    Destination wrongSecret = node.open(server.uri("backups/x", "writer", "HUSH"));
    Destination wrongId = node.open(server.uri("backups/x", "HUSH", SeaweedServer.SECRET));

    assertThat(assertRefused(Kind.FORBIDDEN, "SignatureDoesNotMatch", () -> wrongSecret.list("")))
        .hasMessageNotContaining("HUSH");
    assertThat(assertRefused(Kind.FORBIDDEN, "InvalidAccessKeyId", () -> wrongId.get("1.mbk", 1)))
        .hasMessageNotContaining("HUSH");
    assertRefused(Kind.FORBIDDEN, "403", () -> wrongSecret.put("1.mbk", new byte[4 << 20]));
  }

  @Test
  void aMissingBucketIsNotAnEmptyOne() {
    Destination absent = node.open(server.uri("absent/x", "writer", SeaweedServer.SECRET));

    assertRefused(Kind.MISSING, "bucket \"absent\" does not exist", () -> absent.list(""));
    assertRefused(Kind.MISSING, "bucket \"absent\" does not exist", () -> absent.get("1.mbk", 1));
  }
}
