package io.massifdb.shell.system;

import java.io.BufferedReader;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Asks on `/dev/tty`, which works while standard input and output are redirected.
public final class ControllingTerminal implements Prompter {
  private static final File DEVICE = new File("/dev/tty");

  /// Whether standard error goes to a terminal, as far as the system tells.
  public static boolean showsErrors() {
    try {
      String device = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
      return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty");
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /// Whether standard error is known to go elsewhere. Only Linux tells.
  public static boolean redirectsErrors() {
    return Files.isSymbolicLink(Path.of("/proc/self/fd/2")) && !showsErrors();
  }

  @Override
  public @Nullable String ask(String prompt, boolean secret) {
    Charset encoding = ProcessText.terminalEncoding();
    try (BufferedReader in =
            new BufferedReader(new InputStreamReader(new FileInputStream(DEVICE), encoding));
        OutputStream out = new FileOutputStream(DEVICE)) {
      if (!secret) {
        out.write(prompt.getBytes(encoding));
        return in.readLine();
      }
      Thread restore = new Thread(() -> stty("echo")); // For Ctrl-C at the prompt.
      Runtime.getRuntime().addShutdownHook(restore);
      try {
        if (!stty("-echo")) {
          return null;
        }
        out.write(prompt.getBytes(encoding));
        return in.readLine();
      } finally {
        stty("echo");
        out.write('\n');
        Runtime.getRuntime().removeShutdownHook(restore);
      }
    } catch (IOException e) {
      return null; // The process has no terminal.
    }
  }

  private static boolean stty(String mode) {
    try {
      return Host.waitFor(new ProcessBuilder("stty", mode).redirectInput(DEVICE).start()) == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
