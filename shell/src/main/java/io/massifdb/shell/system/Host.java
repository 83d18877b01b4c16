package io.massifdb.shell.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The environment, the working directory, files and programs. A JVM can change neither of the
/// first two, so `\setenv` and `\cd` change them here. Names and commands outside of ASCII work in
/// every locale.
public final class Host {
  private final Map<String, String> environment;
  private final Map<String, @Nullable String> changed = new LinkedHashMap<>();
  private String directory = "";

  public Host(Map<String, String> environment) {
    this.environment = new HashMap<>(environment);
  }

  /// The value of the first of these variables that is set, which may be empty.
  public @Nullable String variable(String... names) throws ShellException {
    for (String name : names) {
      String value = environment.get(name);
      if (value != null) {
        if (ProcessText.isDamaged(value)) {
          throw new ShellException("the environment variable " + name + " is not valid UTF-8");
        }
        return value;
      }
    }
    return null;
  }

  /// Null unsets.
  public void setVariable(String name, @Nullable String value) throws ShellException {
    if (!name.matches("[A-Za-z_]\\w*")) {
      throw new ShellException("invalid name of an environment variable: \"" + name + "\"");
    }
    environment.compute(name, (_, _) -> value);
    changed.put(name, value);
  }

  public void changeDirectory(String name) throws ShellException {
    if (!Files.isDirectory(path(name))) {
      throw new ShellException(name + ": No such directory");
    }
    directory = resolved(name) + File.separator;
  }

  private String resolved(String name) {
    if (name.equals("~") || name.startsWith("~/")) {
      return environment.getOrDefault("HOME", System.getProperty("user.home", "."))
          + name.substring(1);
    }
    return new File(name).isAbsolute() ? name : directory + name;
  }

  /// The file of a name, relative to the working directory, `~` being the home.
  public Path path(String name) throws ShellException {
    String full = resolved(name);
    boolean absolute = new File(full).isAbsolute();
    boolean lostDirectory = !absolute && ProcessText.isDamaged(System.getProperty("user.dir", ""));
    try {
      if (!lostDirectory && ProcessText.LOCALE.newEncoder().canEncode(full)) {
        return Path.of(full);
      }
      // Only a URI lets the bytes of a name pass by the encoding of the locale.
      StringBuilder uri = new StringBuilder(absolute ? "file://" : "file:///proc/self/cwd/");
      for (byte b : full.getBytes(UTF_8)) {
        uri.append(b == '/' ? "/" : "%" + HexFormat.of().toHexDigits(b));
      }
      return Path.of(URI.create(uri.toString()));
    } catch (IllegalArgumentException e) {
      throw new ShellException(name + ": not a valid file name");
    }
  }

  public InputStream read(String name) throws ShellException {
    Path file = path(name);
    if (Files.isDirectory(file)) {
      throw new ShellException(name + ": Is a directory");
    }
    try {
      return Files.newInputStream(file);
    } catch (IOException e) {
      throw ShellException.of(name, e);
    }
  }

  /// A command of `sh` on the streams of this process.
  public ProcessBuilder program(String command) {
    StringBuilder script = new StringBuilder();
    if (!directory.isEmpty()) {
      script.append("cd -- ").append(quoted(directory)).append(" || exit\n");
    }
    changed.forEach((name, value) ->
        script
            .append(value == null ? "unset " + name : "export " + name + "=" + quoted(value))
            .append('\n'));
    String text = script.append(command).toString();
    if (!ProcessText.LOCALE.newEncoder().canEncode(text)) {
      StringBuilder octal = new StringBuilder();
      for (byte b : text.getBytes(UTF_8)) {
        octal.append(String.format(Locale.ROOT, "\\%03o", b & 0xff));
      }
      text = "eval \"$(printf '" + octal + "')\"";
    }
    return new ProcessBuilder("sh", "-c", text).inheritIO();
  }

  /// Runs a command and returns its exit code.
  public int run(String command) throws ShellException {
    return waitFor(start(program(command)));
  }

  /// Returns the output of a command, without the last line end.
  public String outputOf(String command) throws ShellException {
    Process process = start(program(command).redirectOutput(ProcessBuilder.Redirect.PIPE));
    try (InputStream printed = process.getInputStream()) {
      String text = ProcessText.strictly(printed.readAllBytes());
      waitFor(process);
      if (text == null) {
        throw new ShellException("the output of `" + command + "` is not valid UTF-8");
      }
      return text.endsWith("\n") ? text.substring(0, text.length() - 1) : text;
    } catch (IOException e) {
      throw ShellException.of(command, e);
    }
  }

  public static Process start(ProcessBuilder program) throws ShellException {
    try {
      return program.start();
    } catch (IOException e) {
      throw new ShellException(String.valueOf(e.getMessage()));
    }
  }

  /// Ctrl-C reaches the program by itself, so the wait is not interrupted.
  public static int waitFor(Process process) {
    return process.onExit().join().exitValue();
  }

  /// One word for `sh`.
  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
