package io.massifdb.server.command;

import io.massifdb.cluster.membership.ClusterReply;
import io.massifdb.cluster.membership.ClusterReply.InitState;
import io.massifdb.cluster.membership.ClusterRequest;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.kvapi.seam.TransportException;
import io.massifdb.kvapi.task.Backoff;
import io.massifdb.server.command.config.DurationConverter;
import io.massifdb.server.seam.SystemClock;
import io.massifdb.sqlengine.state.DefaultIsolation;
import java.io.PrintWriter;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Initialises a cluster once. Run again it changes nothing.
///
/// It waits for the nodes with requests that change nothing, and shows a generated password before
/// the one request that sets it. So it can be interrupted at any point.
@Command(
    name = "init",
    description = {
      "Initialise a cluster once.",
      "The password of the superuser massif is MASSIF_PASSWORD, or is generated and shown."
    },
    mixinStandardHelpOptions = true)
public final class InitCommand implements Callable<Integer> {
  private static final String ALPHABET = "abcdefghijkmnpqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789";
  private static final Duration GREETING = Duration.ofSeconds(10);
  private static final Duration WORK = Duration.ofMinutes(2);
  private static final Backoff LOOK = Backoff.constant("init", Duration.ofMillis(500));

  @Spec private @Nullable CommandSpec spec;

  @Mixin private AdminConnection connection = new AdminConnection();

  @Mixin private IsolationOption isolation = new IsolationOption();

  @Mixin private PostgresVersionOption postgres = new PostgresVersionOption();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "how long to wait for nodes that are not there yet (default 1m)")
  private Duration timeout = Duration.ofMinutes(1);

  @Override
  public Integer call() throws InterruptedException {
    PrintWriter out = commandLine().getOut();
    boolean before = awaitNodes();
    String given =
        Invocation.environmentOf(Objects.requireNonNull(spec)).getOrDefault("MASSIF_PASSWORD", "");
    boolean generated = !before && given.isEmpty();
    String password = generated ? generate() : given;
    if (generated) {
      out.println("user massif, password " + password);
      if (out.checkError()) {
        throw new IllegalStateException(
            "cannot show the password on standard output; nothing was changed");
      }
      say("keep this password: from here on it may be set even if init is interrupted");
    }
    if (!before) {
      say("waiting for a majority of the nodes to write the first catalog");
    }
    ClusterReply.Initialised reply = initialise(password);
    if (!reply.already()) {
      out.println("cluster " + reply.clusterId() + " is initialised");
    } else {
      out.println("cluster " + reply.clusterId() + " was initialised before; nothing changed");
      if (generated) {
        out.println("the password above is not in effect: that of the earlier init is");
      }
    }
    isolation.level().ifPresent(level -> confirm(level, reply.defaultIsolation()));
    postgres.version().ifPresent(version -> confirm(version, reply.postgresVersion()));
    return 0;
  }

  private void confirm(PostgresVersion asked, String reported) {
    PostgresVersion inEffect = PostgresVersion.parse(reported);
    if (asked != inEffect) {
      throw new IllegalStateException(
          "--postgresql-version is not in effect: the cluster reports "
              + inEffect
              + ". To change it, run "
              + asked.statement());
    }
    commandLine().getOut().println("the cluster reports PostgreSQL " + inEffect);
  }

  private void confirm(String asked, String inEffect) {
    if (!asked.equals(inEffect)) {
      String reason =
          inEffect.isEmpty()
              ? "the node's release lacks it. After an upgrade, run "
              : "the cluster's default is " + inEffect + ". To change it, run ";
      throw new IllegalStateException(
          "--default-isolation is not in effect: " + reason + DefaultIsolation.statement(asked));
    }
    commandLine().getOut().println("the default isolation level is " + inEffect);
  }

  private ClusterReply.Initialised initialise(String password) throws InterruptedException {
    try {
      ClusterReply reply =
          connection.call(
              new ClusterRequest.Initialise(
                  password,
                  isolation.level().orElse(""),
                  postgres.version().map(String::valueOf).orElse("")),
              WORK);
      if (reply instanceof ClusterReply.Initialised initialised) {
        return initialised;
      }
      throw new IllegalStateException("unexpected answer " + reply);
    } catch (TransportException e) {
      throw new IllegalStateException(
          e.getMessage()
              + ". Keep the password and run init again: if that finds the cluster initialised,"
              + " the password of this run is in effect",
          e);
    }
  }

  /// Returns when all founders are there; true if the cluster is initialised already.
  private boolean awaitNodes() throws InterruptedException {
    try (SystemClock clock = new SystemClock()) {
      long began = clock.monotonicNanos();
      List<String> said = List.of();
      while (true) {
        InitState state = look(said.isEmpty());
        if (state.missing().isEmpty()) {
          return state.initialised();
        }
        if (clock.monotonicNanos() - began >= timeout.toNanos()) {
          throw new IllegalStateException(
              "gave up waiting, and nothing was changed: " + String.join("; ", state.missing()));
        }
        for (String reason : state.missing()) {
          if (!said.contains(reason)) {
            say("waiting for a node: " + reason);
          }
        }
        said = state.missing();
        LOOK.pause(clock);
      }
    }
  }

  private InitState look(boolean first) throws InterruptedException {
    try {
      if (first) {
        // Answered at once, so that a port that stays silent is found out soon.
        var _ = connection.ask(new ClusterRequest.Versions(), GREETING);
      }
      ClusterReply reply = connection.call(new ClusterRequest.CheckInit(), WORK);
      if (reply instanceof InitState state) {
        return state;
      }
      throw new IllegalStateException("unexpected answer " + reply);
    } catch (TransportException e) {
      String reason = String.valueOf(e.getMessage());
      if (!e.sent()) {
        return new InitState(false, List.of(reason));
      }
      if (reason.startsWith("the node is starting")) {
        return new InitState(false, List.of(reason));
      }
      throw e;
    }
  }

  private void say(String progress) {
    commandLine().getErr().println(progress);
  }

  private CommandLine commandLine() {
    return Objects.requireNonNull(spec).commandLine();
  }

  private static String generate() {
    SecureRandom random = new SecureRandom();
    StringBuilder password = new StringBuilder();
    for (int i = 0; i < 20; i++) {
      password.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return password.toString();
  }
}
