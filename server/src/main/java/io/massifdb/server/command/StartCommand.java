package io.massifdb.server.command;

import io.massifdb.cluster.rpc.HostAndPort;
import io.massifdb.cluster.settings.MemberSettings;
import io.massifdb.rangestore.replication.LeaseSettings;
import io.massifdb.server.command.config.DurationConverter;
import io.massifdb.server.command.config.OptionFiller;
import io.massifdb.server.command.config.Settings;
import io.massifdb.server.command.config.SizeConverter;
import io.massifdb.server.configuration.NodeConfiguration;
import io.massifdb.server.log.LineFormat;
import io.massifdb.server.log.ProcessLog;
import io.massifdb.server.login.LoginSettings;
import io.massifdb.server.memory.MemoryOptions;
import io.massifdb.server.memory.MemoryPlan;
import io.massifdb.server.process.NodeProcess;
import io.massifdb.server.seam.ProcessExit;
import io.massifdb.server.seam.archive.DirectoryRules;
import io.massifdb.server.security.Certificates;
import io.massifdb.sqlengine.state.audit.AuditSettings;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Runs one node until SIGTERM; prints `ready` when SQL is served.
@Command(
    name = "start",
    description = {
      "Run one node. With --data alone it is a database of its own, on loopback and without TLS.",
      "An option such as --gc-ttl can also be the variable MASSIF_GC_TTL or a key of the --config"
          + " file. The command line wins over the environment, and that over the file."
    },
    mixinStandardHelpOptions = true)
public final class StartCommand implements Callable<Integer> {
  private static final Logger LOG = LoggerFactory.getLogger(StartCommand.class);

  /// Limits restarts, because a disk that keeps corrupting files must be replaced.
  private static final int REPAIRS_MAX = 3;

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "file with a line KEY = VALUE for each option, as gc-ttl = 4h")
  private @Nullable Path config;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "directory of the node's data; required")
  private @Nullable Path data;

  @Mixin private AddressOptions addresses = new AddressOptions();

  @Mixin private LocalityOptions locality = new LocalityOptions();

  @Mixin private SecurityOptions security = new SecurityOptions();

  @Mixin private StoreKeyOptions storeKey = new StoreKeyOptions();

  @Option(
      names = "--range-split-bytes",
      paramLabel = "SIZE",
      converter = SizeConverter.class,
      description =
          "split ranges above this size (default 512 MiB); the cluster setting range.split_size"
              + " wins")
  private long rangeSplitBytes = NodeConfiguration.RANGE_SPLIT_BYTES;

  @Option(
      names = "--disk-quota",
      paramLabel = "SIZE",
      converter = SizeConverter.class,
      description =
          "the data directory's share of its disk, for metrics and warnings; writes are not"
              + " limited (default 0: the whole file system)")
  private long diskQuotaBytes;

  @Option(
      names = "--gc-ttl",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "how long old versions can be read, as 4h, 30m, 10s (default 4h); the cluster setting"
              + " gc.ttl wins")
  private Duration gcTtl = NodeConfiguration.GC_TTL;

  @Option(
      names = "--dead-after",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "a node that is silent for so long is replaced (default 5m); the cluster setting"
              + " allocator.dead_after wins")
  private Duration deadAfter = NodeConfiguration.DEAD_AFTER;

  @Option(
      names = "--drain-timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "how long SIGTERM and a drain wait for open transactions (default 10s); the cluster"
              + " setting drain.timeout wins")
  private Duration drainTimeout = MemberSettings.DRAIN_TIMEOUT.defaultValue();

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
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "close an SQL socket that has not logged in by then (default 30s)")
  private Duration loginTimeout = LoginSettings.DEFAULT.timeout();

  @Option(
      names = "--audit-dir",
      paramLabel = "DIR",
      description = "directory of this node's audit log (default: audit in the data directory)")
  private @Nullable Path auditDirectory;

  @Option(
      names = "--audit-bytes",
      paramLabel = "SIZE",
      converter = SizeConverter.class,
      description = "size of all audit files together; 0 turns the log off (default 256 MiB)")
  private long auditBytes = AuditSettings.DEFAULT.bytesMax();

  @Option(
      names = "--backup-dir",
      paramLabel = "DIR|off",
      description =
          "backups in directories must lie below this one; off allows only S3 (default: anywhere"
              + " but in directories of data and certificates)")
  private @Nullable String backupDirectory;

  @Mixin private MemoryOptions memory = new MemoryOptions();

  @Mixin private TelemetryOptions telemetry = new TelemetryOptions();

  private final OptionFiller filler = new OptionFiller();
  private LineFormat logFormat = LineFormat.TEXT;

  @Override
  public Integer call() {
    Thread.setDefaultUncaughtExceptionHandler(
        (thread, failure) -> LOG.error("{} ended with a failure", thread.getName(), failure));
    AtomicReference<StartedNode> running = new AtomicReference<>(start());
    Runtime.getRuntime().addShutdownHook(new Thread(() -> running.get().shutDown(), "shutdown"));
    initialiseIfAlone(running.get().process());
    for (int repairs = 0; ; repairs++) {
      String failure = running.get().process().awaitFailure();
      if (!running.get().process().wantsRestart() || repairs == REPAIRS_MAX) {
        ProcessExit.begin();
        throw new IllegalStateException("the node cannot go on: " + failure);
      }
      LOG.warn("the node starts again to repair its engine");
      StartedNode next = running.get().restarted();
      next.process().diskQuota(diskQuotaBytes);
      next.process().drainTimeout(drainTimeout);
      running.set(next);
    }
  }

  /// Returns once the node listens.
  StartedNode start() {
    NodeConfiguration configuration = configuration();
    boolean fresh = !DataDirectory.isMember(configuration.data());
    SecurityHistory history = SecurityHistory.of(configuration);
    StartedNode started = StartedNode.start(configuration);
    history.recordWith(configuration);
    NodeProcess node = started.process();
    node.diskQuota(diskQuotaBytes);
    node.drainTimeout(drainTimeout);
    if (configuration.trust() && !security.saysInsecure()) {
      say("no --certs: every user of this machine can connect as a superuser, without a password");
    }
    if (configuration.trust()) {
      warnIfOnceSecure(history, configuration, node);
    }
    if (fresh && !isAlone()) {
      Certificates certificates = configuration.certificates();
      say(
          "waiting for a cluster; to found a new one, run: massif init --rpc "
              + node.rpcAddress()
              + (certificates == null ? "" : " --certs " + certificates.directory()));
    }
    PrintWriter out = commandLine().getOut();
    var _ =
        node.ready()
            .thenAccept(id ->
                out.println(
                    "ready node=%s sql=%s http=%s"
                        .formatted(id.value(), node.sqlAddress(), node.httpAddress())));
    return started;
  }

  private void warnIfOnceSecure(
      SecurityHistory history, NodeConfiguration configuration, NodeProcess node) {
    String consequence =
        ": TLS and passwords are off, and whoever reaches a port is a superuser. Start it with"
            + " --certs, or write the word insecure into %s if this is meant"
                .formatted(SecurityHistory.file(configuration));
    if (history == SecurityHistory.SECURE) {
      warn(configuration.data() + " ran with --certs before, and now runs insecure" + consequence);
    } else if (history == SecurityHistory.UNKNOWN && security.saysInsecure()) {
      var _ =
          node.ready()
              .thenRun(() -> {
                if (Objects.requireNonNull(node.node()).catalog().latest().roles().stream()
                    .anyMatch(role -> role.scramVerifier() != null)) {
                  warn(
                      configuration.data()
                          + " holds passwords and may have run with --certs, but now runs insecure"
                          + consequence);
                }
              });
    }
  }

  /// Initialises a node that needs no `init`, and blocks until that is done.
  void initialiseIfAlone(NodeProcess node) {
    if (isAlone()) {
      node.initialise(environment().getOrDefault("MASSIF_PASSWORD", ""));
    }
  }

  /// A secure node needs init for its password; --insecure with --rpc is the first of several.
  private boolean isAlone() {
    return !addresses.joins()
        && !security.hasCertificates()
        && !(security.saysInsecure() && addresses.namesRpc());
  }

  /// From the command line, the environment and the file. A mistake in them is a usage error.
  NodeConfiguration configuration() {
    try {
      CommandSpec command = commandLine().getCommandSpec();
      Settings settings = Settings.load(config, environment());
      settings.requireOnly(OptionFiller.keys(command));
      filler.fill(command, settings);
      logFormat = telemetry.configureLog(environment());
      settings.misspelledVariables(OptionFiller.keys(command)).forEach(this::warn);
      return resolve();
    } catch (IllegalArgumentException | ParameterException e) {
      throw new ParameterException(
          commandLine(), filler.withOrigins(String.valueOf(e.getMessage())), e);
    }
  }

  private NodeConfiguration resolve() {
    if (data == null || data.toString().isEmpty()) {
      throw new IllegalArgumentException("--data DIR is required: where the node keeps its data");
    }
    Path directory = data.toAbsolutePath();
    AddressOptions.Resolved resolved = addresses.resolve();
    Certificates certificates = security.resolve(resolved, directory, environment(), this::warn);
    require(rangeSplitBytes > 0, "--range-split-bytes must be positive");
    require(gcTtl.isPositive(), "--gc-ttl must be positive");
    require(deadAfter.isPositive(), "--dead-after must be positive");
    var _ =
        checked(
            "--drain-timeout", () -> MemberSettings.DRAIN_TIMEOUT.parse(drainTimeout.toString()));
    return new NodeConfiguration(
        directory,
        resolved.sql().toString(),
        resolved.rpc().toString(),
        resolved.http().toString(),
        resolved.join().stream().map(HostAndPort::toString).toList(),
        certificates == null,
        certificates,
        rangeSplitBytes,
        gcTtl,
        deadAfter,
        leases(),
        acceptsClock,
        memory.budget(MemoryPlan.NODE_PERCENT).forOneNode(),
        logins(),
        checked(
            "--audit-bytes",
            () ->
                new AuditSettings(
                    auditDirectory == null ? null : auditDirectory.toAbsolutePath(), auditBytes)),
        resolved.advertised().in(locality.resolve()),
        telemetry.resolve(environment(), this::warn),
        checked("--backup-dir", () -> DirectoryRules.parse(backupDirectory)),
        storeKey.resolve());
  }

  private LeaseSettings leases() {
    LeaseSettings.Mode mode = leaseMode();
    return checked("--lease-drift", () -> new LeaseSettings(mode, leaseDrift));
  }

  private LoginSettings logins() {
    var _ =
        checked(
            "--max-connections",
            () -> new LoginSettings(maxConnections, LoginSettings.DEFAULT.timeout()));
    return checked("--login-timeout", () -> new LoginSettings(maxConnections, loginTimeout));
  }

  private LeaseSettings.Mode leaseMode() {
    return switch (leaseMode) {
      case "clock" -> LeaseSettings.Mode.CLOCK;
      case "read-index" -> LeaseSettings.Mode.READ_INDEX;
      default ->
          throw new IllegalArgumentException(
              "--lease-mode is clock or read-index, not " + leaseMode);
    };
  }

  /// Prefixes a validation error with the option's name.
  static <T> T checked(String option, Supplier<T> settings) {
    try {
      return settings.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(option + ": " + e.getMessage(), e);
    }
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  private void warn(String message) {
    say("warning: " + message);
  }

  /// With JSON logging, standard error must contain nothing but JSON.
  private void say(String message) {
    if (logFormat == LineFormat.JSON) {
      LOG.warn("{}", message);
    } else {
      commandLine().getErr().println(message);
      ProcessLog.keep(StartCommand.class, message);
    }
  }

  private Map<String, String> environment() {
    return Invocation.environmentOf(commandLine().getCommandSpec());
  }

  private CommandLine commandLine() {
    return Objects.requireNonNull(spec).commandLine();
  }
}
