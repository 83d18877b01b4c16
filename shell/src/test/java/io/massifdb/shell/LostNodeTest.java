package io.massifdb.shell;

import static io.massifdb.shell.TestServer.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Scripts whose connection breaks at a chosen statement.
@Tag("slow")
class LostNodeTest {
  @BeforeAll
  static void createTable() {
    sql("create table ledger (i int)");
  }

  @BeforeEach
  void emptyTable() {
    sql("delete from ledger");
  }

  private static TestServer.Run cut(
      String trigger, boolean delivered, String script, String options) throws IOException {
    try (CuttingProxy proxy = new CuttingProxy(trigger, delivered)) {
      return TestServer.script(script, "--url", proxy.url(), options);
    }
  }

  private static String ledger() {
    return sql("select string_agg(i::text, ',' order by i) from ledger");
  }

  @ParameterizedTest
  @ValueSource(strings = {"commit", "rollback"})
  void theRestOfALostTransactionIsRefused(String end) throws IOException {
    TestServer.Run run =
        cut(
            "(2)",
            false,
            "begin;\n"
                + "insert into ledger values (1);\n"
                + "insert into ledger values (2);\n"
                + "insert into ledger values (3);\n"
                + end
                + ";\ninsert into ledger values (4);\n",
            "-A");
    assertThat(run.errors())
        .contains(
            "<stdin>:3: ERROR:  the connection to",
            "The transaction was rolled back. Reconnected to",
            "<stdin>:4: ERROR:  current transaction is aborted");
    assertThat(run.out()).isEqualTo("BEGIN\nINSERT 0 1\nROLLBACK\nINSERT 0 1\n");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(ledger()).isEqualTo("4");
  }

  @Test
  void aSingleTransactionStaysOne() throws IOException {
    TestServer.Run run =
        cut(
            "(2)",
            true,
            """
            insert into ledger values (1);
            insert into ledger values (2);
            insert into ledger values (3);
            """,
            "-1");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(ledger()).isEmpty();
  }

  @Test
  void theOutcomeOfALostCommitIsAskedFor() throws IOException {
    TestServer.Run committed =
        cut("commit;", true, "begin;\ninsert into ledger values (1);\ncommit;\n", "-A");
    assertThat(committed.errors()).contains("The transaction was committed.");
    assertThat(committed.exitCode()).isZero();
    TestServer.Run aborted =
        cut("commit;", false, "begin;\ninsert into ledger values (2);\ncommit;\n", "-A");
    assertThat(aborted.errors()).contains("The transaction was rolled back.");
    assertThat(aborted.exitCode()).isEqualTo(1);
    assertThat(ledger()).isEqualTo("1");
  }

  @Test
  void aWriteOfUnknownOutcomeIsNotRepeatedAndEndsTheScript() throws IOException {
    TestServer.Run run =
        cut("(1)", true, "insert into ledger values (1);\ninsert into ledger values (2);\n", "-A");
    assertThat(run.errors())
        .contains(
            "It is not known whether the statement took effect.",
            "the rest of the input was not run");
    assertThat(ledger()).isEqualTo("1");
  }

  @Test
  void aReadIsRepeatedWithTheCommittedSettings() throws IOException {
    TestServer.Run run =
        cut(
            "show",
            false,
            """
            set search_path = kept;
            begin;
            set search_path = undone;
            rollback;
            show search_path;
            """,
            "-At");
    assertThat(run.out()).isEqualTo("kept\n");
    assertThat(run.errors()).startsWith("WARNING:  the connection to");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void whatCannotBeRestoredIsNamedAndEndsTheScript() throws IOException {
    TestServer.Run run =
        cut(
            "select 1",
            false,
            "create temp table ledger (i int);\nselect 1;\ninsert into ledger values (1);\n",
            "-A");
    assertThat(run.errors())
        .contains("Lost with the session: temporary objects.", "the rest of the input was not run");
    assertThat(ledger()).isEmpty();
  }

  @Test
  void whatARoutineHasSetIsRestored() throws IOException {
    TestServer.Run run =
        cut(
            "show",
            false,
            """
            do 'begin perform set_config(''app.tenant'', ''ann'', false); end';
            show app.tenant;
            """,
            "-At");
    assertThat(run.out()).endsWith("ann\n");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void aWriteThatAViewHidesIsNotRepeated() throws IOException {
    sql(
        "create function note() returns int language sql as 'insert into ledger values (7)"
            + " returning i'; create view noted as select note()");
    TestServer.Run run = cut("noted", true, "select * from noted;\n", "-A");
    assertThat(run.errors()).contains("It is not known whether the statement took effect.");
    assertThat(ledger()).isEqualTo("7");
  }
}
