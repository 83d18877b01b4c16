package io.massifdb.server.command;

import io.massifdb.kvapi.encryption.EncryptedDisk;
import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.rangestore.engine.FileHeaders;
import io.massifdb.rangestore.log.FileDisk;
import io.massifdb.rangestore.log.LogInspection;
import io.massifdb.server.seam.SecureRandomSource;
import io.massifdb.server.security.encryption.KeySource;
import io.massifdb.server.security.encryption.StoreEncryption;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `massif debug`: collects a bug report, or looks into the files of a stopped node.
@Command(
    name = "debug",
    description = "Collect a bug report, or look into files of a node.",
    mixinStandardHelpOptions = true)
public final class DebugCommand {
  private static final int DAMAGED = 1;
  private static final int UNREADABLE = 2;

  @Spec private @Nullable CommandSpec spec;

  @Command(
      name = "bundle",
      description = {
        "Collect what a bug report needs from all nodes into a zip file, without user data.",
        "Exit code 0: written, even if nodes are missing; 1: not written."
      },
      mixinStandardHelpOptions = true)
  int bundle(
      @Parameters(
              paramLabel = "FILE",
              arity = "0..1",
              description = "A new file (default massif-debug-TIME.zip).")
          @Nullable Path named,
      @Mixin AdminConnection connection)
      throws IOException, InterruptedException {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
    Path file = named == null ? Path.of("massif-debug-" + time + ".zip") : named;
    DebugBundle.write(connection, file).forEach(gap -> line.getErr().println("missing: " + gap));
    line.getOut().println("wrote " + file);
    return 0;
  }

  @Command(
      name = "raft-log",
      description = {
        "Print the Raft log of a stopped node.",
        "Exit code 0: sound; 1: damaged; 2: there is no log, or its key is missing or wrong."
      },
      mixinStandardHelpOptions = true)
  int raftLog(
      @Parameters(
              paramLabel = "DIR",
              description = "A node's data directory, or the folder raft in it.")
          Path directory,
      @Option(names = "--range", paramLabel = "ID", description = "Records of this range alone.")
          @Nullable Long range,
      @Option(names = "--summary", description = "Segments and sums per range, no records.")
          boolean summary,
      @Mixin StoreKeyOptions storeKey) {
    CommandLine line = Objects.requireNonNull(spec).commandLine();
    PrintWriter out = line.getOut();
    PrintWriter err = line.getErr();
    Path log = Files.isDirectory(directory.resolve("raft")) ? directory.resolve("raft") : directory;
    Path parent = log.toAbsolutePath().getParent();
    if (!Files.isDirectory(log) || parent == null) {
      err.println("massif debug raft-log: no such directory: " + directory);
      return UNREADABLE;
    }
    RaftLogPrinter printer = new RaftLogPrinter(out, range, summary);
    try {
      KeySource keys = storeKey.resolve(Invocation.environmentOf(line.getCommandSpec()));
      Disk disk = EncryptedDisk.over(new FileDisk(parent), ringOf(log, parent, keys));
      List<String> damage = new LogInspection(disk, String.valueOf(log.getFileName())).run(printer);
      if (!printer.end()) {
        err.println("massif debug raft-log: no Raft log in " + directory);
        return UNREADABLE;
      }
      damage.forEach(each -> out.println("DAMAGED: " + each));
      return damage.isEmpty() ? 0 : DAMAGED;
    } catch (IOException | IllegalStateException | IllegalArgumentException e) {
      err.println("massif debug raft-log: " + e.getMessage());
      return UNREADABLE;
    } finally {
      out.flush();
    }
  }

  /// Without its keys, an encrypted log would pass for a damaged one. The log that a recovery has
  /// set aside lies one folder deeper in its data directory.
  private static @Nullable KeyRing ringOf(Path log, Path parent, @Nullable KeySource keys)
      throws IOException {
    KeyRing ring = StoreEncryption.ringOf(parent, keys, new SecureRandomSource());
    if (ring != null || FileHeaders.usage(log).byKey().isEmpty()) {
      return ring;
    }
    ring = StoreEncryption.ringOf(parent.resolve(".."), keys, new SecureRandomSource());
    if (ring == null) {
      throw new EncryptionException(
          log + " is encrypted: put the node's files 'format' and 'keys' into " + parent);
    }
    return ring;
  }
}
