package io.massifdb.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.expression.SqlException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A session on each of three nodes of a simulated cluster, and one more that watches them.
final class ThreeSessions {
  final ScriptedCluster world;
  Client a;
  Client b;
  Client c;
  Client watcher;

  ThreeSessions() {
    this(new ScriptedCluster());
  }

  ThreeSessions(ScriptedCluster world) {
    this.world = world;
  }

  /// A session whose process id reads as its name in all that is returned.
  final class Client {
    final SimulatedClient wire;
    final String pid;

    private Client(int node, String name) {
      wire = world.connect(world.cluster().machines().get(node), name);
      pid = wire.query("SELECT pg_backend_pid()").rows().getFirst().getFirst();
    }

    void run(String... statements) {
      for (String sql : statements) {
        wire.query(sql);
      }
    }

    /// The columns of each row are joined by bars.
    List<String> rows(String sql) {
      return wire.query(sql).rows().stream()
          .map(row -> named(row.stream().map(String::valueOf).collect(Collectors.joining("|"))))
          .toList();
    }

    /// "ok", or the state and the message with its detail.
    String outcome(String sql) {
      try {
        wire.query(sql);
        return "ok";
      } catch (SqlException e) {
        return e.state().code() + " " + named(e.message());
      }
    }

    /// Sends a statement that has to wait, and returns while it does.
    Supplier<String> start(String sql) {
      CompletableFuture<String> outcome = new CompletableFuture<>();
      world.spawn("waiter", () -> outcome.complete(outcome(sql)));
      world.sleep(Duration.ofMillis(700));
      assertThat(outcome).as(sql).isNotDone();
      return () -> {
        while (!outcome.isDone()) {
          world.sleep(Duration.ofMillis(10));
        }
        return outcome.join();
      };
    }
  }

  /// One more session, whose process id stays a number.
  Client another(int node) {
    return new Client(node, "another");
  }

  private String named(String text) {
    return text.replace(a.pid, "A").replace(b.pid, "B").replace(c.pid, "C");
  }

  /// Runs the script beside a table `t` with the rows 1 to 3.
  void play(Runnable script) {
    world.play(() -> {
      a = new Client(0, "a");
      b = new Client(1, "b");
      c = new Client(2, "c");
      watcher = new Client(0, "watcher");
      a.run(
          "CREATE TABLE t (id int PRIMARY KEY, v int)",
          "INSERT INTO t VALUES (1, 1), (2, 2), (3, 3)");
      script.run();
    });
  }
}
