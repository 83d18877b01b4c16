package io.massifdb.distribution.processes;

import io.massifdb.distribution.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The archive, unpacked as awkwardly as users may: read-only, below a name with spaces, started
/// through a link, and by a user without an account where the test runs as root.
final class Installation {
  private static final String STRANGER = "54321";

  private final Path directory;
  private final Path jre;
  private final Path folder;
  private final Path link;
  private final Path home;
  private final boolean isRoot;

  Installation(Path directory, Path archive, Path jre) throws Exception {
    this.directory = directory;
    this.jre = jre;
    Path parent = Files.createDirectory(directory.resolve("my programs"));
    run(
        "sh",
        "-c",
        "umask 077 && tar -xzf \"$0\" -C \"$1\"",
        archive.toString(),
        parent.toString());
    run("chmod", "-R", "a-w", parent.toString());
    run("chmod", "a+rx", directory.toString(), parent.toString());
    folder = parent.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
    link = Files.createSymbolicLink(directory.resolve("massif"), folder.resolve("massif"));
    home = Files.createDirectory(directory.resolve("my home"));
    Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxrwxrwx"));
    isRoot = run("id", "-u").equals("0");
  }

  private String run(String... command) throws Exception {
    return Program.run(directory, Map.of(), command).succeeded();
  }

  Path folder() {
    return folder;
  }

  /// The user's home and working directory.
  Path home() {
    return home;
  }

  Program.Result massif(String... arguments) throws Exception {
    return massif(Map.of(), arguments);
  }

  Program.Result massif(Map<String, String> variables, String... arguments) throws Exception {
    return Program.run(directory, Map.of(), command(variables, arguments).toArray(String[]::new));
  }

  Program start(String... arguments) throws IOException {
    return new Program(directory, Map.of(), command(Map.of(), arguments));
  }

  private List<String> command(Map<String, String> variables, String... arguments) {
    List<String> command = new ArrayList<>();
    if (isRoot) {
      command.addAll(List.of("setpriv", "--reuid", STRANGER, "--regid", STRANGER));
      command.add("--clear-groups");
    }
    command.addAll(List.of("env", "-i", "PATH=/usr/bin:/bin", "HOME=" + home, "JAVA_HOME=" + jre));
    variables.forEach((name, value) -> command.add(name + "=" + value));
    command.addAll(List.of("sh", "-c", "cd \"$0\" && exec \"$@\"", home.toString()));
    command.add(link.toString());
    command.addAll(List.of(arguments));
    return command;
  }
}
