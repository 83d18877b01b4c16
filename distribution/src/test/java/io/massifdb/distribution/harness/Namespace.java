package io.massifdb.distribution.harness;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// A Linux namespace without a name. It lives as long as a process is in it, and the one that holds
/// it open ends when this JVM's pipe closes. So not even a killed test leaves one behind.
final class Namespace implements AutoCloseable {
  static final String NETWORK = "--net";
  static final String MOUNTS = "--mount";

  private final Path directory;
  private final String kind;
  private final Program holder;

  /// @param kind [#NETWORK] or [#MOUNTS]
  Namespace(Path directory, String kind) throws IOException {
    this.directory = directory;
    this.kind = kind;
    List<String> command = List.of("unshare", kind, "sh", "-c", "echo entered && exec cat");
    this.holder = new Program("namespace", directory, Map.of(), command);
    // Until then, whoever enters the holder's namespace would change the machine's own.
    holder.awaitLine("entered", Duration.ofSeconds(30));
  }

  /// True if this user may create one, which takes root.
  static boolean isPossible(Path directory, String kind) throws Exception {
    return Program.isInstalled("unshare")
        && Program.isInstalled("nsenter")
        && Program.run(directory, Map.of(), "unshare", kind, "true").status() == 0;
  }

  long pid() {
    return holder.pid();
  }

  /// A command that runs its further arguments in the namespace, under its own process id.
  List<String> wrapper() {
    return List.of("nsenter", "--target", Long.toString(pid()), kind);
  }

  Client client() {
    return new Client(directory, wrapper(), Map.of(), Duration.ofMinutes(1));
  }

  /// Runs a shell script that must succeed, after [String#formatted] has filled it in.
  @SuppressWarnings("AnnotateFormatMethod")
  void configure(String script, Object... values) throws Exception {
    client().run("sh", "-ec", String.format(script, values)).succeeded();
  }

  @Override
  public void close() {
    holder.close();
  }
}
