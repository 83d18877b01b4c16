package io.massifdb.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// The shell as a process on a pty of 24 lines, which `script` provides.
final class PseudoTerminal implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(25);
  private static final Pattern ESCAPES =
      Pattern.compile("\u001b(?:\\[[0-9;?>=$]*[A-Za-z]|\\(B|[=>])|\r");

  private final Process process;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private int seen;

  PseudoTerminal(Path home, String arguments) throws IOException {
    this(home, Shell.class, arguments);
  }

  PseudoTerminal(Path home, Class<?> main, String arguments) throws IOException {
    String command = "stty rows 24 cols 120; exec " + TestServer.command(main) + " " + arguments;
    process =
        (System.getProperty("os.name").startsWith("Linux")
                ? TestServer.process(home, "script", "-qefc", command, "/dev/null")
                : TestServer.process(home, "script", "-q", "/dev/null", "sh", "-c", command))
            .start();
    Thread.ofPlatform().daemon().start(this::receive);
  }

  private void receive() {
    byte[] buffer = new byte[8192];
    try (InputStream in = process.getInputStream()) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        add(buffer, count);
      }
    } catch (IOException e) {
      // Whoever waits for more says what is missing.
    }
  }

  private synchronized void add(byte[] bytes, int count) {
    received.write(bytes, 0, count);
    notifyAll();
  }

  /// All that was shown, without the terminal's control sequences.
  synchronized String text() {
    return ESCAPES.matcher(received.toString(UTF_8)).replaceAll("");
  }

  PseudoTerminal type(String keys) throws IOException {
    process.getOutputStream().write(keys.getBytes(UTF_8));
    process.getOutputStream().flush();
    return this;
  }

  /// Waits for these texts, in this order and after those that were waited for before.
  synchronized PseudoTerminal expect(String... texts) throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (String wanted : texts) {
      while (text().indexOf(wanted, seen) < 0) {
        long left = deadline - System.nanoTime();
        if (left <= 0) {
          throw new AssertionError("no \"" + wanted + "\" in:\n" + text().substring(seen));
        }
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
      seen = text().indexOf(wanted, seen) + wanted.length();
    }
    return this;
  }

  /// Enters a line, and waits for these texts and the next prompt.
  void enter(String line, String... texts) throws IOException, InterruptedException {
    type(line + "\r").expect("\n").expect(texts).expect("> ");
  }

  int exitCode() throws InterruptedException {
    assertThat(process.waitFor(PATIENCE)).as(text()).isTrue();
    return process.exitValue();
  }

  @Override
  public void close() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }
}
