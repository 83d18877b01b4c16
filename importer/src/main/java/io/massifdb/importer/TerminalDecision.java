package io.massifdb.importer;

import io.massifdb.shell.system.Prompter;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Shows the lag until the person at the terminal asks for the cut-over, or leaves.
final class TerminalDecision implements Steps.Decision {
  private static final String CONSENT = "cut over";
  private static final Duration LAG_INTERVAL = Duration.ofSeconds(10);

  private final Prompter prompter;
  private final Output out;

  /// It outlives an attempt that fails, since a read from the terminal cannot be cancelled.
  private @Nullable CompletableFuture<String> answer;

  TerminalDecision(Prompter prompter, Output out) {
    this.prompter = prompter;
    this.out = out;
  }

  @Override
  public boolean cutOver(Replication replication) throws ImportException {
    out.line(
        "Type \""
            + CONSENT
            + "\" to close the source and finish, or anything else to leave for now");
    if (answer == null) {
      answer =
          CompletableFuture.supplyAsync(
              () -> Objects.requireNonNullElse(prompter.ask("", false), ""),
              task -> Thread.ofPlatform().daemon().name("massif-prompt").start(task));
    }
    CompletableFuture<String> asked = answer;
    Stopwatch lastLag = new Stopwatch();
    while (!asked.isDone()) {
      if (lastLag.isDue(LAG_INTERVAL)) {
        replication.watch();
        out.line("  lag: " + replication.catchUp());
      }
      Stopwatch.pause(Duration.ofMillis(50));
    }
    // A cut-over that fails is not repeated at some later time without being asked for.
    answer = null;
    return asked.join().strip().equalsIgnoreCase(CONSENT);
  }
}
