package io.massifdb.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.embedded.EmbeddedCluster;
import io.massifdb.shell.system.Host;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One embedded MassifDB for all tests of the module, and runs of the shell on it.
final class TestServer {
  private static final EmbeddedCluster CLUSTER = EmbeddedCluster.start(1, 0, 0, null);

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(CLUSTER::close));
  }

  record Run(int exitCode, byte[] bytes, String errors) {
    String out() {
      return new String(bytes, UTF_8);
    }
  }

  private TestServer() {}

  static int port() {
    return CLUSTER.sqlPort(0);
  }

  static String httpAddress() {
    return CLUSTER.nodes().getFirst().httpAddress();
  }

  /// Leads to the server, and away from the files of whoever runs the tests.
  static Map<String, String> environment(String... pairs) {
    Map<String, String> environment =
        new HashMap<>(
            Map.of(
                "PGHOST",
                "127.0.0.1",
                "PGPORT",
                Integer.toString(port()),
                "HOME",
                "target/no-home"));
    for (int i = 0; i < pairs.length; i += 2) {
      environment.put(pairs[i], pairs[i + 1]);
    }
    return environment;
  }

  static Run run(Map<String, String> environment, byte[] input, String... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int exitCode =
        new Shell(new ByteArrayInputStream(input), out, errors, environment, false)
            .execute(List.of(arguments));
    return new Run(exitCode, out.toByteArray(), errors.toString(UTF_8));
  }

  static Run run(String... arguments) {
    return script("", arguments);
  }

  static Run script(String input, String... arguments) {
    return run(environment(), input.getBytes(UTF_8), arguments);
  }

  /// The rows of statements that must succeed.
  static String sql(String statements) {
    Run run = run("-Atq", "-e", statements);
    assertThat(run.exitCode()).as(run.errors()).isZero();
    return run.out().strip();
  }

  /// The shell as a process of its own, as a command of sh.
  static String command() {
    return command(Shell.class);
  }

  static String command(Class<?> main) {
    return Host.quoted(Path.of(System.getProperty("java.home"), "bin", "java").toString())
        + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED "
        + main.getName();
  }

  static ProcessBuilder process(Path home, String... command) {
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
    builder
        .environment()
        .keySet()
        .removeIf(name -> name.matches("PG.*|MASSIF_.*|.*PAGER|.*JAVA.*OPTIONS"));
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(entry -> new File(entry).getAbsolutePath())
            .collect(Collectors.joining(File.pathSeparator));
    builder
        .environment()
        .putAll(
            environment(
                "HOME",
                home.toString(),
                "CLASSPATH",
                classPath,
                "LC_ALL",
                "C",
                "TERM",
                "xterm",
                "SHELL",
                "/bin/sh"));
    return builder;
  }
}
