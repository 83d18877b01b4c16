package io.massifdb.backup.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.backup.export.BackupServices;
import io.massifdb.cluster.job.ArchiveErrors;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.Destinations;
import io.massifdb.kvapi.archive.FileNames;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import java.time.Duration;

/// Tests a destination while the client is still there to see the error: this node writes a file,
/// and every node that replies must find it.
final class DestinationCheck {
  private static final String TOPIC = "backup destination";
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final byte[] CONTENT = "a test of the destination\n".getBytes(UTF_8);

  private final Destinations destinations;
  private final NodeQuestions questions;

  DestinationCheck(BackupServices services) {
    this.destinations = services.backups().destinations();
    this.questions = services.backends().questions();
  }

  /// Registers this node's handler. Call it once per node.
  void serve() {
    questions.answer(TOPIC, this::findTestFile);
  }

  /// @param unique makes the test file's name unique
  /// @param mustDelete false if there is no retention, so that credentials that cannot delete are
  ///   enough
  void require(String uri, long unique, boolean mustDelete) {
    Destination destination = destinations.open(uri);
    String folder = "check-" + unique;
    // A listing distinguishes a missing bucket from missing rights, which a write may not.
    var _ = destination.list(folder);
    destination.put(folder + "/test" + FileNames.SUFFIX, CONTENT);
    NodeQuestions.Answers answers;
    try {
      answers = questions.ask(TOPIC, (folder + "\n" + uri).getBytes(UTF_8), TIMEOUT);
    } finally {
      remove(destination, folder, mustDelete);
    }
    answers
        .byNode()
        .forEach((node, answer) -> {
          if (answer.length > 0) {
            String[] failure = new String(answer, UTF_8).split("\n", 2);
            throw ArchiveErrors.toSql(
                    new ArchiveException(
                        Kind.valueOf(failure[0]), "node " + node.value() + ": " + failure[1]))
                .withHint("All nodes need the same access, and a directory must be shared.");
          }
        });
  }

  private static void remove(Destination destination, String folder, boolean mustDelete) {
    try {
      destination.deleteFolder(folder);
    } catch (ArchiveException e) {
      if (mustDelete || e.kind() != Kind.FORBIDDEN) {
        throw e;
      }
    }
  }

  private byte[] findTestFile(byte[] question) {
    String[] folderAndUri = new String(question, UTF_8).split("\n", 2);
    String name = folderAndUri[0] + "/test" + FileNames.SUFFIX;
    try {
      Destination destination = destinations.open(folderAndUri[1]);
      if (destination.list(folderAndUri[0]).isEmpty()
          || destination.get(name, CONTENT.length).isEmpty()) {
        throw new ArchiveException(
            Kind.MISSING, "it does not see a file just written to " + destination.location());
      }
      return new byte[0];
    } catch (ArchiveException e) {
      return (e.kind().name() + "\n" + e.message()).getBytes(UTF_8);
    }
  }
}
