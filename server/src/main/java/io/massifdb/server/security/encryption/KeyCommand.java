package io.massifdb.server.security.encryption;

import io.massifdb.kvapi.encryption.EncryptionException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A program that prints store keys. It runs without a shell and without input. Its arguments and
/// its standard error may hold secrets, so no message shows them.
final class KeyCommand {
  private static final String OF_A_SHELL = "|&;<>$`~*\\";

  private final List<String> words;
  private final Duration timeout;

  /// Splits the line at blanks outside of quotes.
  ///
  /// @throws IllegalArgumentException if the line is empty, or only a shell would understand it
  KeyCommand(String line, Duration timeout) {
    this.words = split(line);
    this.timeout = timeout;
  }

  private static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean begun = false;
    char quote = 0;
    for (char next : (line + " ").toCharArray()) {
      if (quote != 0 && next == quote) {
        quote = 0;
      } else if (quote != 0) {
        word.append(next);
      } else if (next == '\'' || next == '"') {
        quote = next;
        begun = true;
      } else if (OF_A_SHELL.indexOf(next) >= 0) {
        throw new IllegalArgumentException(
            "no shell runs the command, so %s has no meaning: quote it, or name a script"
                .formatted(next));
      } else if (!Character.isWhitespace(next)) {
        word.append(next);
        begun = true;
      } else if (begun) {
        words.add(word.toString());
        word.setLength(0);
        begun = false;
      }
    }
    if (quote != 0) {
      throw new IllegalArgumentException("a quote is not closed");
    }
    if (words.isEmpty()) {
      throw new IllegalArgumentException("the command is empty");
    }
    return List.copyOf(words);
  }

  /// Returns the standard output, cut behind [KeyText#BYTES_MAX] and one byte.
  byte[] run() throws EncryptionException {
    Process process;
    try {
      process = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    } catch (IOException _) {
      throw new EncryptionException(this + " does not exist or cannot be executed");
    }
    FutureTask<byte[]> output = new FutureTask<>(() -> finish(process));
    Thread.ofPlatform().daemon().name("store-key-command").start(output);
    try {
      return output.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException _) {
      throw new EncryptionException(
          "%s did not end within %d seconds".formatted(this, timeout.toSeconds()));
    } catch (ExecutionException e) {
      throw new EncryptionException(
          this + " failed: " + (e.getCause() == null ? e : e.getCause()).getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new EncryptionException(this + " was interrupted");
    } finally {
      if (process.isAlive()) {
        List<ProcessHandle> children = process.descendants().toList();
        var _ = process.toHandle().destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  private static byte[] finish(Process process) throws IOException, InterruptedException {
    process.getOutputStream().close();
    byte[] output = process.getInputStream().readNBytes(KeyText.BYTES_MAX + 1);
    if (output.length <= KeyText.BYTES_MAX && process.waitFor() != 0) {
      throw new IOException(
          "exit code %d; run it by hand to see its messages".formatted(process.exitValue()));
    }
    return output;
  }

  @Override
  public String toString() {
    String program = words.getFirst();
    // A line that begins with NAME=VALUE was meant for a shell, and the value may be a secret.
    return KeyText.holdsKey(program) || program.contains("=")
        ? "the key command"
        : "the key command " + program;
  }
}
