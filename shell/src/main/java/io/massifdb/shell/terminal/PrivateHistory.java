package io.massifdb.shell.terminal;

import io.massifdb.shell.input.SqlToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jline.reader.impl.history.DefaultHistory;

/// JLine's history without the entries that may hold a password, in a file that only its owner
/// reads.
final class PrivateHistory extends DefaultHistory {
  private static final Pattern IN_COMMAND =
      Pattern.compile(
          "(?i)://[^/\\s]*:[^/\\s]*@|(passw(or)?d|pwd|passphrase|secret_access)\\w*\\s*=|\\\\set(env)?\\s+\\w*(pass|pw|secret)");
  private static final Pattern SECRET_NAME = Pattern.compile("(?i).*passw(or)?d.*|crypt");

  private final Supplier<String> pending;

  /// `pending` is the part of the statement that was entered before.
  PrivateHistory(Supplier<String> pending) {
    this.pending = pending;
  }

  @Override
  public void add(Instant time, String line) {
    if (!mayHoldPassword(pending.get() + line)) {
      super.add(time, line);
    }
  }

  /// Also true of a statement with a mistake, which holds the password all the same.
  static boolean mayHoldPassword(String text) {
    if (IN_COMMAND.matcher(text).find() || text.matches("(?is).*\\bpassword\\s+e?['$].*")) {
      return true;
    }
    List<SqlToken> tokens = SqlToken.all(text);
    boolean aboutRole = tokens.size() > 1 && tokens.get(1).upper().matches("ROLE|USER|GROUP");
    boolean hasLiteral = tokens.stream().anyMatch(token -> token.text().matches("(?s)[eE]?['$].*"));
    return (aboutRole && hasLiteral && !text.matches("(?is).*\\b(set|until)\\b.*"))
        || ((aboutRole || hasLiteral)
            && tokens.stream()
                .anyMatch(token -> token.isName() && SECRET_NAME.matcher(token.text()).matches()));
  }

  /// Creates the file, or takes others' access away; false when it cannot be used.
  static boolean prepare(Path file) {
    try {
      if (Files.notExists(file)) {
        Files.createFile(file);
      }
      if (!Files.isRegularFile(file)) {
        return false;
      }
      if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
