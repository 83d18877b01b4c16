package io.massifdb.shell;

import static io.massifdb.shell.TestServer.environment;
import static io.massifdb.shell.TestServer.run;
import static io.massifdb.shell.TestServer.script;
import static io.massifdb.shell.TestServer.sql;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Scripts and data as people save them: the right result, or file, line and cause.
@Tag("slow")
class SavedFilesTest {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  @TempDir private Path folder;

  @BeforeAll
  static void createTable() {
    sql("create table people (name text, city text)");
  }

  @BeforeEach
  void emptyTable() {
    sql("delete from people");
  }

  private String file(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("saved"), bytes).toString();
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8,false,UTF8",
    "UTF-8,true,UTF8",
    "UTF-16LE,true,UTF16",
    "UTF-16BE,true,UTF16",
    "UTF-16LE,false,UTF16",
    "UTF-16LE,true,utf-16le",
    "UTF-16BE,false,UTF16BE",
    "UTF-32LE,true,UTF32",
    "UTF-32BE,true,UTF32"
  })
  void unicodeIsReadByItsNameWithAnyLineEnd(String encoding, boolean mark, String name)
      throws IOException {
    for (String end : List.of("\n", "\r\n", "\r")) {
      Function<String, byte[]> saved =
          text ->
              ((mark ? "\uFEFF" : "") + text.replace("\n", end))
                  .getBytes(Charset.forName(encoding));
      byte[] script =
          saved.apply("set client_encoding = 'UTF8';\n\\set v 1\nselect 'Müller 😀\nĊ', :v;\n");
      String file = file(script);
      String expected = "Müller 😀" + end + "Ċ|1\n";
      assertThat(run("-qAt", "--encoding", name, "-f", file).out()).isEqualTo(expected);
      assertThat(run("-qAt", "--encoding", name, "-c", "\\i " + file).out()).isEqualTo(expected);
      assertThat(run(environment("PGCLIENTENCODING", name), script, "-qAt").out())
          .isEqualTo(expected);

      byte[] rows = saved.apply("name,city\n\"Müller 😀\nĊ\",1\n");
      run("-c", "\\copy people from '" + file(rows) + "' csv header encoding '" + name + "'");
      run(
          environment(),
          rows,
          "-c",
          "copy people from stdin (format csv, header, encoding '" + name + "')");
      assertThat(sql("delete from people returning *") + "\n").isEqualTo(expected + expected);
    }
  }

  @Test
  void latin1NeedsItsNameAndNothingAfterTheBadLineRuns() throws IOException {
    byte[] script =
        "select 1;\ninsert into people values ('Müller');\nselect 2;\n".getBytes(ISO_8859_1);
    TestServer.Run refused = run(environment(), script, "-At");
    assertThat(refused.errors())
        .startsWith("<stdin>:2: error: byte 0xfc is not valid in UTF8")
        .contains("with --encoding, such as WIN1252");
    assertThat(refused.out()).isEqualTo("1\n");
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(run("-f", file(script)).errors()).contains("saved:2: error: byte 0xfc");
    assertThat(sql("select count(*) from people")).isEqualTo("0");

    run(environment("PGCLIENTENCODING", "LATIN1"), script);
    run("--encoding", "win1252", "-f", file(script));
    run("-c", "set client_encoding = 'LATIN1'", "-f", file(script));
    assertThat(sql("select name, count(*) from people group by 1")).isEqualTo("Müller|3");
    assertThat(run("--encoding", "LATIN1", "-Atc", "select 'ü'").bytes())
        .containsExactly(0xfc, '\n');
    assertThat(run("--encoding", "LATIN1", "-Atc", "select '€'").errors())
        .contains("no equivalent");
  }

  @Test
  void theStatedEncodingIsNotDoubted() {
    // These bytes would also be valid in UTF-8.
    byte[] script = "select 'Ã©', ascii('É”');".getBytes(WINDOWS);
    assertThat(run(environment(), script, "--encoding", "WIN1252", "-At").bytes())
        .isEqualTo("Ã©|201\n".getBytes(WINDOWS));
  }

  @Test
  void aFileThatSaysItIsUtf8IsNotLoadedAsAnotherEncoding() throws IOException {
    String file = file("\uFEFFMüller,1\n".getBytes(UTF_8));
    assertThat(
            run("-c", "\\copy people from " + file + " (format csv, encoding 'WIN1252')").errors())
        .contains("saved:1: error: the file begins with a UTF-8 byte order mark", "ENCODING");
    assertThat(sql("select count(*) from people")).isEqualTo("0");
  }

  @Test
  void anErrorNamesTheOptionThatDecides() throws IOException {
    byte[] dump = "set client_encoding = 'UTF8';\nselect 'ü';\n".getBytes(WINDOWS);
    assertThat(run(environment(), dump, "--encoding", "WIN1252").errors())
        .contains("<stdin>:2: error: byte 0xfc", "with SET client_encoding");
    for (String charset : List.of("UTF-16", "UTF-16LE")) {
      assertThat(run(environment(), "select 1;\n".getBytes(Charset.forName(charset))).errors())
          .contains("<stdin>:1: error: ", "with --encoding", "UTF16");
    }
    assertThat(script("\\encoding UTF16\nselect 1;").errors())
        .contains("<stdin>:2: error: a file cannot change to UTF16");
    assertThat(run(environment(), new byte[] {'-', '-', (byte) 0xc3}).errors())
        .contains("<stdin>:1: error: the last character is not valid in UTF8");
  }

  @Test
  void charactersAndLineEndsMayLieAcrossReads() throws IOException {
    String row = "😀é".repeat(5) + ",€\r\n";
    for (String charset : List.of("UTF-8", "UTF-16")) {
      String file = file(("a,b\r\n" + row.repeat(20_000)).getBytes(Charset.forName(charset)));
      sql("\\copy people from " + file + " (format csv, header, encoding '" + charset + "')");
    }
    assertThat(sql("select *, count(*) from people group by 1, 2"))
        .isEqualTo("😀é".repeat(5) + "|€|40000");
  }

  @Test
  void aFileFromWindowsNeedsTheOptionOfCopy() throws IOException {
    String file = file("a,b\nMüller,5 €\n".getBytes(WINDOWS));
    assertThat(run("-c", "\\copy people from " + file + " csv").errors())
        .contains("saved:2: error: byte 0xfc", "the COPY option ENCODING, such as WIN1252");
    sql("\\copy people from " + file + " (format csv, encoding 'WIN1252')");
    assertThat(sql("select * from people order by city")).isEqualTo("Müller|5 €\na|b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '%',
      quoteCharacter = '`',
      textBlock =
          """
          name;city/a;1,5      # csv header # saved:1: error: the fields seem to be separated by ';'
          a;b/c;d              # csv        # HINT:  the fields seem to be separated by ';'
          a,b/c                # csv        # saved:2: ERROR:  missing data
          sep=;/a;b            # csv        # saved:1: error: this is Excel's note
          People,/name,city/a,b # csv header # saved:2: error: this line holds the column names
          name,city/a,b        # csv        # use the option HEADER
          city,name/a,b        # csv header # saved:1: error: the header has the columns in another order
          """)
  void dataThatWouldBeMisreadLoadsNothing(String lines, String options, String message)
      throws IOException {
    TestServer.Run run =
        run(
            "-c",
            "\\copy people from '"
                + file(lines.replace('/', '\n').getBytes(UTF_8))
                + "' "
                + options);
    assertThat(run.errors()).contains(message);
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(sql("select count(*) from people")).isEqualTo("0");
  }

  @Test
  void emptyLinesAtTheEndAreDroppedAndEmptyRowsAreToldOf() throws IOException {
    String file = file("\"a\n\nb\",c\n,\n\n\n".getBytes(UTF_8));
    TestServer.Run run = run("-c", "\\copy people from '" + file + "' csv");
    assertThat(run.out()).isEqualTo("COPY 2\n");
    assertThat(run.errors()).contains("saved:4: WARNING:  this line has only delimiters");
    assertThat(sql("select name from people where city = 'c'")).isEqualTo("a\n\nb");
    assertThat(script("copy people from stdin;\n\\. \nselect 1;", "-At").out()).isEqualTo("1\n");
  }

  @Test
  void copyWithSemicolonsProgramsAndBinary() throws IOException {
    sql(
        "\\copy people from '"
            + file("name;city\r\n\"a;b\";1,5\r\n".getBytes(UTF_8))
            + "' with csv header delimiter ';'");
    sql("\\copy people to '" + folder + "/binary' (format binary)");
    sql("\\copy people from '" + folder + "/binary' (format binary)");
    sql("\\copy people from program 'echo \"a;b,\\\"1,5\\\"\"' csv");
    assertThat(run("-c", "\\copy people from program 'echo x,y; exit 3' csv").errors())
        .contains("exit code 3");
    assertThat(sql("select *, count(*) from people group by 1, 2")).isEqualTo("a;b|1,5|3");
  }

  @Test
  void aCommandWithCopyIsOneTransaction() {
    sql("insert into people values ('Ann', 'Oslo')");
    String reload = "truncate people; copy people from stdin; insert into people values ('Cy')";
    assertThat(script("Bob\tRome\ttoo much\n", "-c", reload).errors())
        .contains("extra data")
        .doesNotContain("aborted");
    assertThat(sql("select name from people")).isEqualTo("Ann");
    assertThat(script("Bob\tRome\n", "-c", reload).exitCode()).isZero();
    assertThat(sql("select string_agg(name, ',' order by name) from people")).isEqualTo("Bob,Cy");

    TestServer.Run two = run("-c", "select 1/0; vacuum; truncate people", "-c", "select 'next'");
    assertThat(two.out()).contains("next");
    assertThat(sql("select count(*) from people")).isEqualTo("2");
  }

  @Test
  void theRowsOfAFailedCopyAreNotRunAsStatements() {
    TestServer.Run run =
        script(
            """
            copy missing from stdin;
            select 1;
            \\.
            /* note */ copy people from stdin;
            a\tb
            c
            \\.
            select 2;
            """,
            "-At");
    assertThat(run.out()).isEqualTo("2\n");
    assertThat(run.errors())
        .contains("\"missing\" does not exist", "<stdin>:6: ERROR:  missing data");
  }

  @Test
  void argumentsVariablesAndFileNamesInTheCLocale() throws IOException, InterruptedException {
    assumeTrue(
        Files.exists(Path.of("/proc/self/cmdline")), "only Linux keeps the bytes of arguments");
    Files.writeString(
        folder.resolve("run.sh"),
        "echo \"select 'ß';\" > ä.sql\nWORD=é "
            + TestServer.command()
            + " -At -v v=ö -c \"select 'Müller', length(:'v')\" -f ä.sql -c '\\getenv w WORD \\echo"
            + " :w `echo ñ`'\n"
            + TestServer.command()
            + " -c \"$(printf 'select \\374')\"\n");
    Process process = TestServer.process(folder, "sh", "run.sh").start();
    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
        .startsWith("Müller|1\nß\né ñ\nmassif sql: argument 2 is not valid UTF-8");
    assertThat(process.waitFor()).isEqualTo(2);
  }
}
