package io.massifdb.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.massifdb.server.configuration.NodeConfiguration;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Whether a data directory has been run with `--certs`. Its file `security` says so in one word;
/// releases that do not know the file ignore it.
enum SecurityHistory {
  SECURE,
  INSECURE,
  /// An earlier release wrote the directory, and left no sign.
  UNKNOWN;

  private static final Logger LOG = LoggerFactory.getLogger(SecurityHistory.class);
  private static final int AUDIT_BYTES_MAX = 1 << 20;

  static Path file(NodeConfiguration node) {
    return node.data().resolve("security");
  }

  /// Must be called before the node starts.
  static SecurityHistory of(NodeConfiguration node) {
    if (!DataDirectory.isMember(node.data())) {
      return INSECURE;
    }
    String word = head(file(node), 100).strip();
    if (!word.isEmpty()) {
      return word.equals("insecure") ? INSECURE : SECURE;
    }
    // Only a secure node records these; the same text in a value would have its quotes escaped.
    String audit =
        head(node.audit().directoryFor(node.data()).resolve("audit.log"), AUDIT_BYTES_MAX);
    return audit.contains("\"method\":\"password\"") || audit.contains("\"certificate\":\"")
        ? SECURE
        : UNKNOWN;
  }

  private static String head(Path file, int bytes) {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(bytes), ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }

  /// Records this history together with the start of `node`. A full disk does not stop the start.
  void recordWith(NodeConfiguration node) {
    SecurityHistory now = node.certificates() == null ? this : SECURE;
    String line = now.name().toLowerCase(Locale.ROOT) + "\n";
    try {
      if (now != UNKNOWN && !line.equals(head(file(node), 100))) {
        Files.writeString(file(node), line);
      }
    } catch (IOException e) {
      LOG.warn("cannot write {}: {}", file(node), e.toString());
    }
  }
}
