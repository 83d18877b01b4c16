package io.massifdb.server.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Locality;
import io.massifdb.server.configuration.Advertised;
import io.massifdb.server.configuration.NodeConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ParameterException;

/// What the flags, the environment and the file resolve to. No port is opened.
class StartOptionsTest {
  private static final Map<String, String> OPEN = Map.of("MASSIF_INSECURE_LISTEN", "1");

  @TempDir Path folder;

  private NodeConfiguration start(Map<String, String> environment, String options) {
    return new Massif(folder, environment, "start " + options).configuration();
  }

  private void assertRefused(Map<String, String> environment, String options, String message) {
    assertThatThrownBy(() -> start(environment, options))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining(message);
  }

  private void config(String text) throws IOException {
    Files.writeString(folder.resolve("conf"), text);
  }

  @Test
  void dataAloneIsANodeOnLoopback() {
    NodeConfiguration node = start(Map.of(), "--data @d");
    assertThat(List.of(node.sql(), node.rpc(), node.http()))
        .containsExactly("127.0.0.1:7432", "127.0.0.1:7532", "127.0.0.1:7480");
    assertThat(node.advertised()).isEqualTo(new Advertised(node.sql(), node.rpc(), node.http()));
    assertThat(node.join()).isEmpty();
    assertThat(node.trust()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --rpc 0.0.0.0:2 --advertise-rpc 192.0.2.1                   | 192.0.2.1:1 | 192.0.2.1:2
          --rpc 0.0.0.0:2 --advertise-rpc 192.0.2.1:9                 | 192.0.2.1:1 | 192.0.2.1:9
          --rpc 2 --advertise-sql db.example:5432                     | db.example:5432 | 127.0.0.1:2
          --rpc [::]:2 --advertise-sql ::1 --join 127.0.0.1:5,[::1]:2 | [::1]:1     | [::1]:2
          """)
  void advertisedAddresses(String options, String sql, String rpc) {
    Advertised told = start(OPEN, "--data @d --insecure --sql 0.0.0.0:1 " + options).advertised();
    assertThat(List.of(told.sql(), told.rpc())).containsExactly(sql, rpc);
  }

  @Test
  void aWildcardIsNeverAdvertised() {
    assertThat(start(OPEN, "--data @d --insecure --sql 0.0.0.0 --rpc 0.0.0.0").advertised())
        .isEqualTo(
            new Advertised(
                Hosts.machineName() + ":7432", Hosts.machineName() + ":7532", "127.0.0.1:7480"));
    assertRefused(
        OPEN, "--data @d --insecure --rpc 0.0.0.0 --join 192.0.2.1", "with --advertise-rpc HOST");
    assertRefused(OPEN, "--data @d --sql 0.0.0.0", "give --certs DIR");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --sql 0.0.0.0:7432           | a node without TLS listens on loopback only, not on 0.0.0.0 (--sql)
          --insecure --http 0.0.0.0    | --insecure listens on loopback only, not on 0.0.0.0 (--http)
          --insecure --join 192.0.2.1  | --insecure listens on loopback only, not on 192.0.2.1 (--join)
          --join 127.0.0.1:7533        | --join needs --certs DIR or --insecure
          --insecure --certs @c        | --insecure and --certs exclude each other
          --certs @c                   | c is no directory; `massif cert` makes one
          --sql 7532                   | --sql and --rpc both use port 7532
          --sql 127.0.0.1:99999        | --sql: not a port number
          --rpc http://localhost:7532  | --rpc: expected HOST:PORT
          --advertise-rpc 192.0.2.1    | would listen on 127.0.0.1:7532 only: add --rpc 0.0.0.0:7532
          --advertise-sql 0.0.0.0      | --advertise-sql needs a name or address
          --gc-ttl 4                   | '4' is not a duration
          --gc-ttl 4x                  | '4x' is not a duration
          --gc-ttl 1h30                | '1h30' is not a duration
          --gc-ttl 999999d             | more than 100 years
          --gc-ttl 0s                  | --gc-ttl must be positive
          --login-timeout 2h           | --login-timeout: the login timeout must be between
          --audit-bytes 1.5            | '1.5' is not a size
          """)
  void mistakesInFlags(String options, String message) {
    assertRefused(Map.of(), "--data @d " + options, message);
  }

  @ParameterizedTest
  @CsvSource({
    "4h,PT4H",
    "1h30m,PT90M",
    "1.5s,PT1.5S",
    "250ms,PT0.25S",
    "5min,PT5M",
    "2d,P2D",
    "PT10S,PT10S"
  })
  void durations(String text, Duration expected) {
    NodeConfiguration node =
        start(Map.of(), "--data @d --gc-ttl " + text + " --dead-after " + text);
    assertThat(List.of(node.gcTtl(), node.deadAfter())).containsOnly(expected);
  }

  @Test
  void aFlagWinsOverAVariableAndThatOverTheFile() throws IOException {
    config(
        """
        data = store
        gc-ttl = 1h
        dead-after = 1h
        login-timeout = 1h
        accept-clock = on
        zone = a
        """);
    Map<String, String> environment =
        Map.of("MASSIF_GC_TTL", "2m", "MASSIF_DEAD_AFTER", "2m", "MASSIF_CONFIG", folder + "/conf");
    NodeConfiguration node = start(environment, "--gc-ttl 3s --accept-clock");
    assertThat(node.gcTtl()).hasSeconds(3);
    assertThat(node.deadAfter()).hasMinutes(2);
    assertThat(node.logins().timeout()).hasHours(1);
    assertThat(node.acceptsClock()).isTrue();
    assertThat(node.advertised().locality().zone()).isEqualTo("a");
    assertThat(node.data()).isEqualTo(folder.resolve("store"));
  }

  @Test
  void aFileAsPeopleSaveIt() throws IOException {
    String text =
        """
        # Zürich
        DATA = "a #1\\b"  # quoted
        insecure: yes

        --range_split_bytes=2MiB
        \tjoin = ["127.0.0.1:1", '[::1]:2']
        gc-ttl 90 min
        """;
    for (byte[] bytes :
        List.of(
            text.getBytes(UTF_8),
            ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_8),
            text.replace('\n', '\r').getBytes(ISO_8859_1))) {
      Files.write(folder.resolve("conf"), bytes);
      NodeConfiguration node = start(Map.of(), "--config @conf");
      assertThat(node.data()).isEqualTo(folder.resolve("a #1\\b"));
      assertThat(node.rangeSplitBytes()).isEqualTo(2 << 20);
      assertThat(node.join()).containsExactly("127.0.0.1:1", "[::1]:2");
      assertThat(node.gcTtl()).hasMinutes(90);
    }
    for (byte[] bytes : List.of(text.getBytes(UTF_16), text.getBytes(UTF_16LE))) {
      Files.write(folder.resolve("conf"), bytes);
      assertRefused(
          Map.of(), "--config @conf", "conf:1: the line is not UTF-8; save the file as UTF-8");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          gc-tll = 4h        | conf:2: unknown key 'gc-tll'; did you mean 'gc-ttl'?
          certs_dir = c      | conf:2: unknown key 'certs-dir'; did you mean 'certs'?
          colour = red       | conf:2: unknown key 'colour'; the keys are the options of
          data = e           | conf:2: data is set twice
          [node]             | conf:2: expected KEY = VALUE
          sql =              | conf:2: sql has no value
          audit-dir = "a     | conf:2: put the whole value of audit-dir in one pair of quotes
          audit-dir = Zürich | conf:2: the line is not UTF-8
          audit-dir = "a #ü" | conf:2: the line is not UTF-8
          gc-ttl = soon      | conf:2: invalid value for gc-ttl: 'soon' is not a duration
          insecure = maybe   | conf:2: invalid value for insecure: 'maybe' is neither true nor false
          lease-drift = 99   | conf:2)
          memory = much      | conf:2)
          sql = 0.0.0.0      | conf:2)
          """)
  void mistakesInTheFile(String line, String message) throws IOException {
    Files.writeString(folder.resolve("conf"), "data = d\n" + line, ISO_8859_1);
    assertRefused(Map.of(), "--config @conf", message);
  }

  @Test
  void aMisspelledFlag() {
    assertThat(new Massif(folder, "start --dta @d").fails(2)).contains("Did you mean --data?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log-level | loud | is not a level
          log-level | info, | is not a level
          log-level | info,nosuch=debug | is no package or class
          log-level | =debug | is no package or class
          log-format | xml | neither text nor json
          log-min-duration-statement | -5s | is not a duration
          log-min-duration-statement | 1.5 | is not a duration
          log-min-duration-statement | 30d | more than 24 days
          log-min-duration-statement | 99999999999999999999 | more than 100 years
          disk-quota | -1 | is not a size
          disk-quota | 80% | is not a size
          backup-dir | backups | an absolute path or off
          otlp-endpoint | 127.0.0.1:4318 | must be a URL
          trace-sample-ratio | half | from 0 to 1
          trace-sample-ratio | 2 | from 0 to 1
          """)
  void aBadValueForMonitoringIsAUsageError(String option, String value, String message) {
    String variable = "MASSIF_" + option.toUpperCase(Locale.ROOT).replace('-', '_');
    String flag = "--data @d --" + option + "=" + value;
    assertRefused(Map.of(variable, value), "--data @d", message);
    assertRefused(Map.of(variable, value), "--data @d", variable);
    assertThatThrownBy(() -> start(Map.of(), flag)).hasMessageContaining(option);
    assertThat(new Massif(folder, "start " + flag).fails(2)).contains(message);
  }

  @Test
  void slowStatementsWithoutAUnitAreMilliseconds() {
    String options = "--data @d --disk-quota 0 --log-min-duration-statement 250";
    assertThat(start(Map.of(), options).telemetry().slowStatementMillis()).isEqualTo(250);
  }

  @Test
  void mistakesInTheEnvironment() {
    assertRefused(Map.of(), "", "--data DIR is required");
    assertRefused(Map.of(), "--config @conf", "conf does not exist");
    assertRefused(Map.of("MASSIF_GC_TTL", "4"), "--data @d", "MASSIF_GC_TTL: invalid value");
    assertRefused(Map.of("MASSIF_LOG", "loud"), "--data @d", "MASSIF_LOG: 'loud' is not a level");
    assertRefused(Map.of("MASSIF_CERTS", "c"), "--data @d --insecure", "is set by MASSIF_CERTS");
    Massif typo =
        new Massif(
            folder,
            Map.of("MASSIF_MEMROY", "1g", "MASSIF_LOG", "INFO", "MASSIF_SQL_PORT", "x"),
            "start --data @d");
    var _ = typo.configuration();
    assertThat(typo.err.toString().lines())
        .containsExactly("warning: MASSIF_MEMROY is not a setting; did you mean MASSIF_MEMORY?");
  }

  @Test
  void aLocalityIsGivenInPartsOrAtOnce() {
    Locality place = new Locality("eu", "a");
    assertThat(start(Map.of(), "--data @d --region eu --zone a").advertised().locality())
        .isEqualTo(place);
    assertThat(start(Map.of(), "--data @d --locality=region=eu,zone=a").advertised().locality())
        .isEqualTo(place);
    // A pod without topology labels.
    assertThat(start(Map.of(), "--region= --zone= --data @d").advertised().locality())
        .isEqualTo(new Locality("", ""));
    assertRefused(Map.of(), "--data @d --locality=zone=a --zone b", "cannot be combined");
    assertRefused(Map.of(), "--data @d --locality=rack=1", "region and zone");
    assertRefused(Map.of(), "--data @d --locality=eu", "has the form");
    assertRefused(Map.of(), "--data @d --region e/u", "--region: a region takes");
  }
}
