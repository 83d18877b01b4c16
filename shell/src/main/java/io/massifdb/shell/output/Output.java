package io.massifdb.shell.output;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;

/// Where results and messages go: the user, or what `\o` names instead, and the log.
public final class Output implements AutoCloseable {
  private static final int WIDTH_WITHOUT_SCREEN = 80;

  private final Sink user;
  private final PrintWriter errors;
  private final Settings settings;
  private final Progress progress;
  private final @Nullable Screen screen;
  private @Nullable Sink redirected;
  private @Nullable Sink log;

  public Output(
      Sink user,
      PrintWriter errors,
      Settings settings,
      Progress progress,
      @Nullable Screen screen) {
    this.user = user;
    this.errors = errors;
    this.settings = settings;
    this.progress = progress;
    this.screen = screen;
  }

  public Settings settings() {
    return settings;
  }

  public Progress progress() {
    return progress;
  }

  public Sink results() {
    return redirected == null ? user : redirected;
  }

  public Sink standardOutput() {
    return user;
  }

  /// Whether results can no longer be written.
  public boolean hasFailed() {
    return results().hasFailed();
  }

  public void print(ResultTable table, Settings form) {
    if (screen == null || redirected != null || form.pager.equals("off")) {
      print(table, form, results());
    } else {
      StringWriter text = new StringWriter();
      ResultFormat.print(table, form, screen.columns(), new PrintWriter(text));
      show(text.toString(), form);
    }
    if (log != null) {
      print(table, form, log);
    }
  }

  public void print(ResultTable table, Settings form, Sink sink) {
    ResultFormat.print(
        table, form, screen == null ? WIDTH_WITHOUT_SCREEN : screen.columns(), sink.writer());
  }

  /// A message that may be longer than the screen.
  public void page(String text) {
    show(text + "\n", settings);
  }

  private void show(String text, Settings form) {
    if (screen != null && needsPager(text, form, screen)) {
      screen.page(text);
    } else {
      user.writer().print(text);
      user.flush();
    }
  }

  private static boolean needsPager(String text, Settings form, Screen screen) {
    if (!form.pager.equals("on")) {
      return form.pager.equals("always");
    }
    long lines = text.lines().limit(Math.max(screen.rows(), form.pagerMinLines)).count();
    return lines >= form.pagerMinLines
        && (lines >= screen.rows()
            || text.lines().anyMatch(line -> DisplayWidth.of(line) > screen.columns()));
  }

  /// A line among the results, such as a command tag.
  public void status(String line) {
    results().writer().println(line);
    results().flush();
    log(line);
  }

  public void message(String line) {
    user.writer().println(line);
    user.flush();
  }

  public void error(String line) {
    progress.around(() -> {
      errors.println(line);
      errors.flush();
    });
  }

  public void logTo(Sink sink) {
    log = sink;
  }

  public void logQuery(String sql) {
    if (log != null) {
      log("********* QUERY **********\n" + sql + "\n**************************\n");
    }
  }

  private void log(String line) {
    if (log != null) {
      log.writer().println(line);
      log.flush();
    }
  }

  /// Sends results elsewhere from now on; null: to the user again.
  public void redirect(@Nullable Sink sink) {
    Sink before = redirected;
    redirected = sink;
    if (before != null) {
      before.close();
    }
  }

  @Override
  public void close() {
    progress.close();
    redirect(null);
    if (log != null) {
      log.close();
    }
    user.flush();
  }
}
