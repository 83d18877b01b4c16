package io.massifdb.shell;

import static io.massifdb.shell.TestServer.environment;
import static io.massifdb.shell.TestServer.run;
import static io.massifdb.shell.TestServer.script;
import static io.massifdb.shell.TestServer.sql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Options, scripts and backslash commands.
class ShellTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--nonsense",
        "-2",
        "-1.5",
        "-Z",
        "-AZ",
        "--format nonsense",
        "-p x",
        "-p 70000",
        "a b c",
        "-P nonsense",
        "-v ON_ERROR_STOP=maybe",
        "-v FETCH_COUNT=10",
        "--encoding nonsense",
        "-h /tmp",
        "-d nonsense=1",
        "--url mysql://x",
        "--help=x"
      })
  void badUsageIsRefused(String options) {
    TestServer.Run run = run((options + " -e select").split(" "));
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.errors()).startsWith("massif sql: ");
  }

  @Test
  void exitCodes() {
    assertThat(run("-e", "select 1").exitCode()).isZero();
    assertThat(run("--help").out()).contains("--single-transaction");
    assertThat(run("-e", "selec 1", "-e", "select 2").exitCode()).isEqualTo(1);
    assertThat(run("-f", folder.resolve("missing.sql").toString()).exitCode()).isEqualTo(1);
    assertThat(script("select 'select 1/0' \\gexec").exitCode()).isEqualTo(1);
  }

  @Test
  void inputRunsInTheOrderOfItsOptions() {
    TestServer.Run run =
        script("select 2", "-At", "-c", "select 1", "-f", "-", "-e", "select 3", "-c", "select 4");
    assertThat(run.out()).isEqualTo("1\n2\n3\n4\n");
    assertThat(run.errors()).isEmpty();
  }

  @Test
  void aSingleTransactionIsAllOrNothing() {
    sql("create table single (i int)");
    for (String mistake :
        List.of(
            "select 1/0;",
            "\\i missing.sql",
            "\\nonsense",
            "select 'open;",
            "\\if true",
            "\\c massif",
            "select '\0';")) {
      TestServer.Run run = script("insert into single values (1);\n" + mistake + "\n", "-1");
      assertThat(run.exitCode()).as(mistake).isEqualTo(1);
      assertThat(run.errors())
          .as(mistake)
          .contains("<stdin>:2: ", "the transaction was rolled back");
    }
    assertThat(run("-c", "insert into single values (1); select 1/0").exitCode()).isEqualTo(1);
    assertThat(script("commit;\ninsert into single values (1);\nselect 1/0;", "-1").errors())
        .contains("the rest runs in a new one");
    assertThat(script("insert into single values (1);", "-v", "AUTOCOMMIT=off").errors())
        .contains("not committed");
    assertThat(sql("select count(*) from single")).isEqualTo("0");

    assertThat(script("insert into single values (1);", "--single-transaction").exitCode())
        .isZero();
    script(
        "insert into single values (2);\nselect 1/0;\ninsert into single values (3);",
        "-1",
        "-v",
        "ON_ERROR_ROLLBACK=on");
    assertThat(sql("select sum(i) from single")).isEqualTo("6");
  }

  @Test
  void onErrorStopStopsAtTheNextError() {
    TestServer.Run run =
        script("selec;\n\\set ON_ERROR_STOP\nselect 1;\nselect 1/0;\nselect 2;\n", "-At");
    assertThat(run.out()).isEqualTo("1\n");
    assertThat(run.errors()).contains("<stdin>:4: ERROR:  division by zero");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void formats() {
    String query = "select 1 as n, 'a\"b' as t, null as z";
    assertThat(run("--format", "json", "-e", query).out())
        .isEqualTo("[\n  {\"n\": 1, \"t\": \"a\\\"b\", \"z\": null}\n]\n");
    assertThat(run("--format", "jsonl", "-e", "select true AS a, false AS b, 't' AS c").out())
        .isEqualToIgnoringNewLines("{\"a\": true, \"b\": false, \"c\": \"t\"}");
    assertThat(run("--format", "jsonl", "-e", query).out())
        .isEqualTo("{\"n\": 1, \"t\": \"a\\\"b\", \"z\": null}\n");
    assertThat(run("--format", "tsv", "-e", query).out()).isEqualTo("n\tt\tz\n1\ta\"b\t\n");
    assertThat(run("--format", "markdown", "-e", query).out())
        .isEqualTo("| n | t | z |\n| ---: | --- | --- |\n| 1 | a\"b |  |\n");
    assertThat(run("--format", "vertical", "-e", query).out())
        .isEqualTo("-[ RECORD 1 ]\nn | 1\nt | a\"b\nz | \n\n");
    assertThat(run("-Atz0", "-e", query).out()).isEqualTo("1\0a\"b\0\0");
    assertThat(script(query + " \\g (format=csv tuples_only)").out()).isEqualTo("1,\"a\"\"b\",\n");
  }

  @Test
  void filesProgramsAndVariables() throws IOException {
    Files.writeString(folder.resolve("included.sql"), "select :'greeting' as g;\nselec;\n");
    TestServer.Run run =
        script(
            """
            \\cd :folder
            \\i included.sql
            \\o out.txt
            select 3;
            \\o
            select 'a' \\g | tr a b > piped.txt
            \\setenv WORD 'it''s'
            \\echo `echo $WORD` :{?folder} :{?other} '\\101'
            """,
            "-v",
            "greeting=hel'lo",
            "-v",
            "folder=" + folder,
            "-At",
            "-L",
            folder.resolve("log").toString());
    assertThat(run.out()).isEqualTo("hel'lo\nit's TRUE FALSE A\n");
    assertThat(run.errors()).startsWith("included.sql:2: ERROR:  syntax error");
    assertThat(folder.resolve("out.txt")).hasContent("3");
    assertThat(folder.resolve("piped.txt")).hasContent("b");
    assertThat(Files.readString(folder.resolve("log"))).contains("select 3;", "hel'lo");
  }

  @Test
  void outputThatIsLostIsAnError() {
    assumeTrue(Files.exists(Path.of("/dev/full")));
    for (String command :
        List.of(
            "select 1 \\g /dev/full", "\\copy (select generate_series(1, 50000)) to /dev/full")) {
      TestServer.Run run = run("-At", "-e", command, "-e", "select 2");
      assertThat(run.errors()).contains("cannot write to /dev/full");
      assertThat(run.out()).isEqualTo("2\n");
      assertThat(run.exitCode()).isEqualTo(1);
    }
  }

  @Test
  void aScriptEndsWhereItCannotConnectElsewhere() {
    sql("create database elsewhere");
    TestServer.Run run =
        script("\\c elsewhere\nselect current_database();\n\\c no_such_db\nselect 1;\n", "-At");
    assertThat(run.out())
        .isEqualTo(
            "You are now connected to database \"elsewhere\" as user \"massif\".\nelsewhere\n");
    assertThat(run.errors())
        .contains("database \"no_such_db\" does not exist", "the rest of the input was not run");
  }

  @Test
  void theLongDescriptionHasTheStorageParameters() {
    sql(
        "create table expiring (due timestamptz) with (ttl_expiration_expression = 'due');"
            + " create table lasting (due timestamptz)");
    assertThat(run("-e", "\\d+ expiring").out())
        .containsPattern("(?m)^Options: .*ttl_expiration_expression=due");
    assertThat(run("-e", "\\d expiring", "-e", "\\d+ lasting").out())
        .contains("expiring", "lasting")
        .doesNotContain("Options");
  }

  @Test
  void describesObjectsAndTheCluster() {
    sql(
        "create table described (id int primary key, name text); create view shown as select 1 as"
            + " one");
    assertThat(sql("\\d described;")).contains("id|integer", "name|text");
    assertThat(sql("\\sv shown")).contains("CREATE OR REPLACE VIEW shown");
    assertThat(sql("\\dx")).contains("plpgsql|1.0|pg_catalog");
    assertThat(sql("\\dx+")).contains("plpgsql|language plpgsql");
    sql("create extension pg_trgm");
    assertThat(sql("\\dx+ pg_trgm"))
        .contains("pg_trgm|function similarity(text,text)")
        .doesNotContain("massif");
    sql("drop extension pg_trgm");
    assertThat(sql("\\nodes")).contains(":" + TestServer.port());
    assertThat(sql("\\plan select count(*) from generate_series(1, 10000)")).contains("100%");
    assertThat(run("-l").out()).contains("List of databases", "massif");
  }

  @Test
  void showsTheViewOfTheNamedSchema() {
    sql("create view twin as select 1 as near");
    sql("create schema far; create view far.twin as select 2 as far");
    assertThat(sql("\\sv twin")).contains("1 AS near");
    assertThat(sql("\\sv far.twin")).contains("2 AS far");
  }

  @Test
  void listsDefinitions() {
    sql(
        """
        create schema defs;
        create function defs.plus(a int, b int) returns int immutable security definer return a + b;
        create aggregate defs.total(int) (sfunc = defs.plus, stype = int);
        create operator defs.<+> (function = defs.plus, leftarg = int, rightarg = int);
        create collation defs.loose (provider = icu, locale = 'de', deterministic = false);
        create text search configuration defs.words (copy = english);
        create table defs.log (day int) partition by range (day);
        create table defs.early partition of defs.log default partition by list (day)
        """);
    assertThat(sql("\\df defs.plus").strip())
        .isEqualTo("defs|plus|integer|a integer, b integer|func");
    assertThat(sql("\\df+ defs.plus")).contains("|func|immutable|massif|definer||sql|");
    assertThat(sql("\\da defs.*").strip()).isEqualTo("defs|total|integer|integer|");
    assertThat(sql("\\do+ defs.*").strip()).isEqualTo("defs|<+>|integer|integer|integer|defs.plus");
    assertThat(sql("\\dO+ defs.*").strip()).isEqualTo("defs|loose|de|icu|no|massif");
    assertThat(sql("\\dF+ defs.*").strip()).isEqualTo("defs|words||massif");
    assertThat(sql("\\dF")).contains("pg_catalog|english|").doesNotContain("words");
    assertThat(sql("\\dP+ defs.*").lines())
        .containsExactly(
            "defs|early|massif|partitioned table|defs.log|", "defs|log|massif|partitioned table||");
    for (String command : List.of("da", "do", "dO", "dP")) {
      assertThat(sql("\\" + command)).as("only what is on the search path").doesNotContain("defs|");
    }
  }

  @Test
  void rangesOfATableOnTheSearchPath() {
    sql("create table ranged (k int primary key)");
    sql("alter table ranged split at values (5)");
    assertThat(sql("\\ranges Ranged")).contains("|public.ranged|");
    assertThat(sql("\\ranges public.ranged")).contains("|public.ranged|");
    assertThat(run("-c", "\\ranges absent").errors()).contains("there is no table absent");
  }

  @Test
  void libpqsVariablesAndConnectionStrings() throws IOException {
    sql("create user visitor; create database visited");
    String who =
        "select current_user, current_database(), current_setting('application_name'),"
            + " current_setting('search_path'), current_setting('timezone')";
    Map<String, String> environment =
        environment(
            "PGUSER",
            "visitor",
            "PGDATABASE",
            "visited",
            "PGAPPNAME",
            "app",
            "PGCONNECT_TIMEOUT",
            "20",
            "PGOPTIONS",
            "-c search_path=x -c timezone=Asia/Tokyo",
            "PGSSLMODE",
            "disable");
    assertThat(run(environment, new byte[0], "-Atc", who).out())
        .isEqualTo("visitor|visited|app|x|Asia/Tokyo\n");
    assertThat(run(environment, new byte[0], "-Atc", who, "massif", "massif").out())
        .startsWith("massif|massif|");
    assertThat(
            run(
                    "-Atc",
                    who,
                    "postgresql://visitor@127.0.0.1:"
                        + TestServer.port()
                        + "/visited?application_name=a%20b")
                .out())
        .startsWith("visitor|visited|a b|");
    assertThat(run("-Atc", who, "-d", "dbname=visited application_name='a b'").out())
        .startsWith("massif|visited|a b|");
    Path services =
        Files.writeString(folder.resolve("services"), "[other]\nuser=x\n[mine]\nuser=visitor\n");
    assertThat(
            run(
                    environment("PGSERVICE", "mine", "PGSERVICEFILE", services.toString()),
                    new byte[0],
                    "-Atc",
                    who)
                .out())
        .startsWith("visitor|massif|");
    assertThat(run(environment("PGSSLCRLDIR", "x"), new byte[0], "-l").errors())
        .contains("PGSSLCRLDIR is not supported");
    assertThat(run(environment("PGSSLCRL", "x"), new byte[0], "-l").errors())
        .contains("needs sslmode=verify-full");
    assertThat(
            run(environment("PGSSLCRL", "x", "PGSSLMODE", "verify-full"), new byte[0], "-l")
                .errors())
        .contains("cannot read the revocation list x");
  }

  @Test
  void connectionErrorsNameTheirCause() throws IOException {
    int closedPort;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      closedPort = socket.getLocalPort();
    }
    TestServer.Run refused =
        run("--url", "jdbc:massif://127.0.0.1:" + closedPort + "/massif?password=secret", "-l");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(refused.errors())
        .startsWith("massif sql: cannot connect to jdbc:massif://127.0.0.1:")
        .contains("is a server running there?")
        .doesNotContain("secret");
    assertThat(run("-h", TestServer.httpAddress(), "-l").errors())
        .contains("not its RPC or HTTP port");
    assertThat(run("-d", "sslmode=require", "-l").errors()).contains("the server has no TLS");
  }
}
