package io.massifdb.shell;

import static io.massifdb.shell.TestServer.sql;
import static io.massifdb.testkit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The interactive shell in a real terminal, under LC_ALL=C.
@Tag("slow")
class TerminalTest {
  @TempDir private Path home;

  private PseudoTerminal open(String arguments) throws IOException, InterruptedException {
    return new PseudoTerminal(home, arguments).expect("massif=> ");
  }

  @Test
  void typingCompletionAndThePager() throws IOException, InterruptedException {
    sql("create table zebras (stripes int, zoo text); insert into zebras values (41, 'Köln')");
    try (PseudoTerminal terminal = open("")) {
      terminal.enter("help", "for the shell's commands");
      terminal.type("select length('Müller') * 111,\r").expect("massif-> ");
      terminal.enter("'end';", "666 | end");
      terminal.enter("sel\t* from z\twhere s\t= 41;", "41 | Köln");
      terminal.enter("create table yaks (wool int);", "CREATE TABLE");
      terminal.enter("\\d ya\t", "Table \"public.yaks\"");
      terminal
          .type("copy zebras from stdin;\r")
          .expect(">> ")
          .type("7\tBonn\r")
          .expect("Bonn", ">> ");
      terminal.enter("\\.", "COPY 1");

      terminal.type("select 'row ' || i from generate_series(1, 99) i;\r").expect("row 20");
      terminal.type(" ").expect("row 40");
      assertThat(terminal.text()).doesNotContain("row 99");
      terminal.type("q").expect("massif=> ");
      terminal.enter("\\setenv PAGER 'tr w W'");
      terminal.enter("select 'row ' || i from generate_series(1, 99) i;", "roW 99");
      terminal.enter("\\pset pager off");
      terminal.enter("select 'row ' || i from generate_series(1, 99) i;", "row 99");
      assertThat(terminal.type("exit\r").exitCode()).isZero();
    }
  }

  @Test
  void progressCancellingAndALostConnection() throws IOException, InterruptedException {
    try (CuttingProxy proxy = new CuttingProxy("doomed", false);
        PseudoTerminal terminal = open("--url " + proxy.url())) {
      terminal.type("select pg_sleep(600);\r").expect("Running for ", "Ctrl-C cancels");
      terminal.type("\u0003").expect("canceling statement", "massif=> ");
      terminal.type("begin;\r").expect("BEGIN", "massif=*> ");
      terminal
          .type("select 'doomed';\r")
          .expect("was lost", "The transaction was rolled back. Reconnected", "massif=!> ");
      terminal.type("rollback;\r").expect("ROLLBACK", "massif=> ");
      terminal.enter("select 6 * 7;", "42");
      assertThat(terminal.type("\u0004").exitCode()).isZero();
    }
  }

  @Test
  void logLinesKeepOffThePromptAndThePager() throws IOException, InterruptedException {
    try (PseudoTerminal terminal = new PseudoTerminal(home, LoggingShell.class, "")) {
      terminal.expect("massif=> ").type("select 6 ").expect("6");
      log("at the prompt");
      terminal.expect("at the prompt\n", "massif=> select 6");
      terminal.enter("* 7;", "42");

      terminal.type("select pg_sleep(600);\r").expect("Running for ");
      log("in a statement");
      terminal.expect("in a statement\n", "Running for ");
      terminal.type("\u0003").expect("canceling statement", "massif=> ");

      terminal.type("select 'row ' || i from generate_series(1, 99) i;\r").expect("row 20");
      log("in the pager");
      terminal.type(" ").expect("row 40");
      terminal.type("q").expect("massif=> ", "in the pager\n", "massif=> ");
      terminal.enter("\\h show ranges", "SHOW RANGES FROM {TABLE | INDEX} name");
      assertThat(terminal.type("exit\r").exitCode()).isZero();
    }
  }

  /// Returns once [LoggingShell] has written the line.
  private void log(String line) throws IOException {
    Path file = Files.move(Files.writeString(home.resolve("draft"), line), home.resolve("line"));
    await("the shell has taken the line").until(() -> !Files.exists(file));
  }

  @Test
  void passwordsAreNeitherShownNorKept() throws IOException, InterruptedException {
    try (PseudoTerminal terminal = open("")) {
      terminal.type("create user keeper password\r").expect("massif-> ");
      terminal.enter("'first secret';", "CREATE ROLE");
      String before = sql("select rolpassword from pg_authid where rolname = 'keeper'");
      terminal.type("\\password keeper\r").expect("new password for user \"keeper\": ");
      terminal.type("second secret\r").expect("again: ");
      terminal.enter("second secret");
      assertThat(sql("select rolpassword from pg_authid where rolname = 'keeper'"))
          .startsWith("SCRAM-SHA-256$")
          .isNotEqualTo(before);
      terminal.enter("select 6 * 7;", "42");
      terminal.enter("\u001bOA", "42");
      assertThat(terminal.type("quit\r").exitCode()).isZero();
      assertThat(terminal.text()).doesNotContain("second secret");
    }
    Path history = home.resolve(".massif_history");
    assertThat(Files.readString(history)).contains("select 6 * 7;").doesNotContain("secret");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(history)))
        .isEqualTo("rw-------");
  }
}
