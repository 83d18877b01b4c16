package io.massifdb.server.command;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.rangestore.loop.LeaseSettings;
import io.massifdb.server.Certificates;
import io.massifdb.server.NodeConfiguration;
import io.massifdb.server.NodeProcess;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.MemoryOptions;
import io.massifdb.server.memory.MemoryPlan;
import io.massifdb.server.memory.NodeMemory;
import io.massifdb.sqlengine.audit.AuditSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs one node until SIGTERM; prints {@code ready} when SQL is served. */
@Command(name = "start", description = "Run one node.", mixinStandardHelpOptions = true)
public final class StartCommand implements Callable<Integer> {
  /** The budget is logged at every level of the log. Held here because loggers are weakly kept. */
  private static final Logger MEMORY_LOG = Logger.getLogger(NodeMemory.class.getName());

  @Spec private @Nullable CommandSpec spec;

  @Option(names = "--data", required = true, description = "directory of the node's data")
  private Path data = Path.of("");

  @Mixin private AddressOptions addresses = new AddressOptions();

  @Option(
      names = "--zone",
      paramLabel = "NAME",
      description = "where the node stands, for drivers that prefer a zone; replicas ignore it")
  private String zone = "";

  @Option(names = "--insecure", description = "no TLS, any user without password; loopback only")
  private boolean insecure;

  @Option(names = "--certs", description = "directory with ca.crt, node.crt, node.key")
  private @Nullable Path certs;

  @Option(
      names = "--range-split-bytes",
      description = "split ranges above this size (default 64 MiB)")
  private long rangeSplitBytes = NodeConfiguration.RANGE_SPLIT_BYTES;

  @Option(
      names = "--gc-ttl",
      description =
          "how long old versions can be read, as PT4H, PT30M, PT10S (default PT4H); the same on all"
              + " nodes")
  private Duration gcTtl = NodeConfiguration.GC_TTL;

  @Option(
      names = "--dead-after",
      description =
          "a node that is silent for so long is replaced, as PT5M, PT30S (default PT5M); the same"
              + " on all nodes")
  private Duration deadAfter = NodeConfiguration.DEAD_AFTER;

  @Option(
      names = "--lease-mode",
      paramLabel = "clock|read-index",
      description =
          "read-index trusts no clock: a quorum confirms each read and timestamp (default clock)")
  private String leaseMode = "clock";

  @Option(
      names = "--lease-drift",
      paramLabel = "PERCENT",
      description = "by how much one node's clock may run slower than another's (default 25)")
  private int leaseDrift = LeaseSettings.DEFAULT.driftPercent();

  @Option(
      names = "--accept-clock",
      description = "the date is right, though the cluster last ran more than a year before it")
  private boolean acceptsClock;

  @Option(
      names = "--max-connections",
      paramLabel = "COUNT",
      description = "SQL sessions of this node (default 10000, or 5/8 of a lower file limit)")
  private int maxConnections = LoginSettings.DEFAULT.maxConnections();

  @Option(
      names = "--login-timeout",
      description = "close an SQL socket that has not logged in by then (default PT30S)")
  private Duration loginTimeout = LoginSettings.DEFAULT.timeout();

  @Option(
      names = "--audit-dir",
      description = "directory of this node's audit log (default: audit in the data directory)")
  private @Nullable Path auditDirectory;

  @Option(
      names = "--audit-bytes",
      description = "size of all audit files together; 0 turns the log off (default 256 MiB)")
  private long auditBytes = AuditSettings.DEFAULT.bytesMax();

  @Mixin private MemoryOptions memory = new MemoryOptions();

  @Override
  public Integer call() throws InterruptedException {
    MEMORY_LOG.setLevel(Level.INFO);
    NodeConfiguration configuration = configuration();
    CountDownLatch stopped = new CountDownLatch(1);
    NodeProcess node = NodeProcess.start(configuration);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  node.close();
                  stopped.countDown();
                },
                "shutdown"));
    var _ =
        node.ready()
            .thenRun(() -> {
              System.out.println(
                  "ready node=%s sql=%s http=%s"
                      .formatted(node.nodeId().value(), node.sqlAddress(), node.httpAddress()));
              System.out.flush();
            });
    node.awaitFailure();
    return 1;
  }

  private NodeConfiguration configuration() {
    Path certificates = certs;
    if (insecure == (certificates != null)) {
      throw usage("exactly one of --insecure and --certs DIR is needed");
    }
    try {
      AddressOptions.Resolved resolved = addresses.resolve();
      if (insecure && System.getenv("MASSIF_INSECURE_LISTEN") == null) {
        resolved
            .firstBeyondLoopback()
            .ifPresent(address -> {
              throw usage("--insecure listens on loopback only, not on " + address);
            });
      }
      return new NodeConfiguration(
          data,
          resolved.sql().toString(),
          resolved.rpc().toString(),
          resolved.http().toString(),
          resolved.join().stream().map(HostAndPort::toString).toList(),
          insecure,
          certificates == null ? null : new Certificates(certificates),
          rangeSplitBytes,
          gcTtl,
          deadAfter,
          new LeaseSettings(leaseMode(), leaseDrift),
          acceptsClock,
          memory.budget(MemoryPlan.NODE_PERCENT).forOneNode(),
          new LoginSettings(maxConnections, loginTimeout),
          new AuditSettings(auditDirectory, auditBytes),
          resolved.advertised().inZone(zone));
    } catch (IllegalArgumentException e) {
      throw usage(String.valueOf(e.getMessage()));
    }
  }

  private LeaseSettings.Mode leaseMode() {
    return switch (leaseMode) {
      case "clock" -> LeaseSettings.Mode.CLOCK;
      case "read-index" -> LeaseSettings.Mode.READ_INDEX;
      default -> throw usage("--lease-mode is clock or read-index, not " + leaseMode);
    };
  }

  private ParameterException usage(String message) {
    return new ParameterException(java.util.Objects.requireNonNull(spec).commandLine(), message);
  }
}
