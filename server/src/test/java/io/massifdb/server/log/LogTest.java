package io.massifdb.server.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.trace.TraceParent;
import io.massifdb.sqlengine.statement.telemetry.QueryId;
import io.massifdb.sqlengine.statement.telemetry.Quoted;
import io.netty.handler.ssl.NotSslRecordException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogTest {
  private static final String LOGGER = "io.massifdb.rangestore.SplitQueue";
  private static final String FORGED = "x\n2026-01-01T00:00:00.000Z ERROR Node \u001b[2J\u2028";

  private static LogEntry entry(Severity level, Throwable thrown, String text, Object... values) {
    return new LogEntry(Instant.EPOCH, level, LOGGER, text, Arrays.asList(values), thrown, null);
  }

  @Test
  void levelsHaveTheUsualNamesAndTheOldOnes() {
    assertThat(List.of("DEBUG", "debug", "FINE", "Warn", "WARNING", "SEVERE", "ALL", "off"))
        .map(text -> LogLevels.parse(text).of(LOGGER).name())
        .containsExactly("DEBUG", "DEBUG", "DEBUG", "WARN", "WARN", "ERROR", "TRACE", "OFF");
    assertThatThrownBy(() -> LogLevels.parse("loud")).hasMessageContaining("'loud' is not a level");
  }

  @Test
  void theLongestNameDecidesAndLibrariesStayQuiet() {
    LogLevels levels =
        LogLevels.parse("debug,rangestore=error,io.massifdb.rangestore.loop=trace,io.netty=debug");
    assertThat(levels.of(LOGGER)).isEqualTo(Severity.ERROR);
    assertThat(levels.of("io.massifdb.rangestore.loop.Group")).isEqualTo(Severity.TRACE);
    assertThat(levels.of("io.massifdb.rangestores.Other")).isEqualTo(Severity.DEBUG);
    assertThat(levels.of("io.netty.Channel")).isEqualTo(Severity.DEBUG);
    assertThat(levels.of("org.apache.calcite.Planner")).isEqualTo(Severity.INFO);
    assertThat(LogLevels.parse("io.massifdb=debug").of(LOGGER)).isEqualTo(Severity.DEBUG);
  }

  @Test
  void anUnknownNameIsRefused() {
    assertThatThrownBy(() -> LogLevels.parse("sqlengine.backup=debug"))
        .hasMessageContaining("is no package or class");
  }

  @Test
  void noTextBeginsALine() {
    Throwable thrown = new IllegalStateException(FORGED, new RuntimeException(FORGED));
    thrown.addSuppressed(new RuntimeException(FORGED));
    LogEntry entry = entry(Severity.WARN, thrown, "failed: at={}", FORGED);

    List<String> text = LineFormat.TEXT.write(entry).lines().toList();
    assertThat(text.getFirst())
        .isEqualTo(
            "1970-01-01T00:00:00.000Z WARN SplitQueue failed:"
                + " at=x\\n2026-01-01T00:00:00.000Z ERROR Node \\u001b[2J\\u2028");
    assertThat(text.subList(1, text.size())).isNotEmpty().allMatch(line -> line.startsWith("\t"));
    assertThat(LineFormat.JSON.write(entry).strip()).matches("\\{[ -~]*}");
  }

  @Test
  void bytesThatWereMeantToBeEncryptedAreNotDumped() {
    Throwable dump = new NotSslRecordException("not an SSL/TLS record: 68756e74");
    LogEntry entry = entry(Severity.DEBUG, new RuntimeException(dump), "connection ends");
    for (LineFormat format : LineFormat.values()) {
      assertThat(format.write(entry)).contains("not an SSL/TLS record").doesNotContain("68756e74");
    }
  }

  @Test
  void jsonHasTheNamedArgumentsAsFields() {
    LogEntry entry =
        new LogEntry(
            Instant.EPOCH,
            Severity.INFO,
            "a.B",
            "{} split: range={} by={}",
            List.of("one", new RangeId(7), new Quoted("\"\\")),
            null,
            new TraceParent(1, 2, 3, true));
    assertThat(LineFormat.JSON.write(entry))
        .isEqualTo(
            """
            {"time":"1970-01-01T00:00:00.000Z","level":"INFO","logger":"a.B",\
            "message":"one split: range=r7 by=\\"\\\\\\"\\\\\\\\\\"",\
            "fields":{"range":7,"by":"\\"\\\\"},\
            "trace_id":"00000000000000010000000000000002","span_id":"0000000000000003"}
            """);
  }

  @Test
  void aQueryIdIsAStringInJsonAndStaysInABundle() {
    LogEntry entry = entry(Severity.WARN, null, "query_id={}", new QueryId(Long.MIN_VALUE + 1));

    assertThat(LineFormat.JSON.write(entry)).contains("{\"query_id\":\"-9223372036854775807\"}");
    assertThat(LogRedactor.line(entry)).endsWith("query_id=-9223372036854775807\n");
  }

  @Test
  void aBundleKeepsOnlyWhatIsKnownToBeHarmless() {
    RecentLog log = new RecentLog();
    String user = "alice";
    Throwable thrown = new IllegalStateException(user, new RuntimeException(user));
    log.add(entry(Severity.INFO, null, "split: {} {} {} {}", new RangeId(7), 9L, Key.of(4), user));
    log.add(entry(Severity.WARN, thrown, "no row for " + user));
    assertThat(log.text())
        .contains("INFO SplitQueue split: r7 9 ? ?\n", "WARN SplitQueue ?\n")
        .contains("\tCaused by: java.lang.RuntimeException\n", "LogTest.java")
        .doesNotContain(user);
  }

  @Test
  void routineEntriesAreBoundedAndLeaveTheWarnings() {
    RecentLog log = new RecentLog();
    log.add(entry(Severity.WARN, null, "trouble"));
    for (int i = 0; i < 10_000; i++) {
      log.add(entry(Severity.INFO, null, "routine {}", i));
    }
    assertThat(log.text())
        .startsWith("1970-01-01T00:00:00.000Z WARN SplitQueue trouble\n")
        .endsWith("routine 9999\n")
        .hasSizeLessThan(RecentLog.CHARS_MAX + 100);
  }
}
