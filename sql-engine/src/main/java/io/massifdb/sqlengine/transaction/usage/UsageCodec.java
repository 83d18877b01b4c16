package io.massifdb.sqlengine.transaction.usage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.massifdb.sqlengine.state.peers.Wire;
import io.massifdb.systemcatalog.state.Counter;
import io.massifdb.systemcatalog.state.Counts;
import io.massifdb.systemcatalog.state.StatementCost;
import io.massifdb.systemcatalog.state.StatementCost.Totals;
import io.massifdb.systemcatalog.state.StatisticsPort.FullText;
import io.massifdb.systemcatalog.state.StatisticsPort.Statements;
import io.massifdb.systemcatalog.state.Timing;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;

/// Encodes the questions and answers about statistics between nodes. A release that changes one
/// must give it a new topic.
public final class UsageCodec {
  public static final String DATABASES = "usage.databases";
  public static final String RELATIONS = "usage.relations";
  public static final String STATEMENTS = "usage.statements";
  public static final String RECENT_STATEMENTS = "usage.recent-statements";
  public static final String STATEMENT_TEXTS = "usage.statement-texts";
  public static final String RESET_COUNTERS = "usage.reset-counters";
  public static final String RESET_STATEMENTS = "usage.reset-statements";
  static final String ANALYZED = "usage.analyzed";

  static final String EMPTIED = "usage.emptied";
  public static final String SESSIONS = "usage.sessions";
  static final List<String> TOPICS =
      List.of(
          DATABASES,
          RELATIONS,
          STATEMENTS,
          RECENT_STATEMENTS,
          STATEMENT_TEXTS,
          RESET_COUNTERS,
          RESET_STATEMENTS,
          ANALYZED,
          EMPTIED,
          SESSIONS);

  private static final List<Counter> COUNTERS = List.of(Counter.values());

  private UsageCodec() {}

  /// Every question is a list of numbers.
  public static byte[] numbers(List<Long> numbers) {
    return Wire.bytes(out -> writeNumbers(numbers, out));
  }

  public static List<Long> numbers(byte[] bytes) {
    return Wire.read(bytes, in -> Wire.readList(in, DataInputStream::readLong));
  }

  private static void writeNumbers(List<Long> numbers, DataOutputStream out) throws IOException {
    Wire.writeList(numbers, out, (number, into) -> into.writeLong(number));
  }

  static byte[] figures(List<Figure> figures) {
    return Wire.bytes(out -> Wire.writeList(figures, out, UsageCodec::write));
  }

  private static void write(Figure figure, DataOutputStream out) throws IOException {
    out.writeLong(figure.oid());
    out.writeByte(figure.counter().number());
    out.writeLong(figure.value());
  }

  /// Skips the counters of later releases.
  public static Counts addFigures(byte[] bytes, Counts counts) {
    return Wire.read(
        bytes,
        in -> {
          for (int left = in.readInt(); left > 0; left--) {
            long oid = in.readLong();
            int counter = in.readUnsignedByte();
            long value = in.readLong();
            if (counter < COUNTERS.size()) {
              counts.add(oid, COUNTERS.get(counter), value);
            }
          }
          return counts;
        });
  }

  static byte[] statements(Statements statements) {
    return Wire.bytes(out -> {
      Wire.writeList(statements.entries(), out, UsageCodec::write);
      out.writeLong(statements.evictions());
      out.writeLong(statements.resetMicros());
    });
  }

  public static Statements statements(byte[] bytes) {
    return Wire.read(
        bytes,
        in -> new Statements(Wire.readList(in, UsageCodec::cost), in.readLong(), in.readLong()));
  }

  static byte[] texts(List<FullText> texts) {
    return Wire.bytes(out -> Wire.writeList(texts, out, UsageCodec::write));
  }

  public static List<FullText> texts(byte[] bytes) {
    return Wire.read(bytes, in -> Wire.readList(in, UsageCodec::text));
  }

  private static void write(FullText text, DataOutputStream out) throws IOException {
    write(text.key(), out);
    Wire.writeBytes(text.query().getBytes(UTF_8), out);
  }

  private static FullText text(DataInputStream in) throws IOException {
    return new FullText(key(in), new String(Wire.readBytes(in), UTF_8));
  }

  private static void write(StatementCost.Key key, DataOutputStream out) throws IOException {
    out.writeLong(key.userId());
    out.writeLong(key.databaseId());
    out.writeLong(key.queryId());
  }

  private static StatementCost.Key key(DataInputStream in) throws IOException {
    return new StatementCost.Key(in.readLong(), in.readLong(), in.readLong());
  }

  private static void write(StatementCost cost, DataOutputStream out) throws IOException {
    write(cost.key(), out);
    out.writeUTF(cost.user());
    out.writeUTF(cost.query());
    write(cost.planning(), out);
    write(cost.execution(), out);
    write(cost.whole(), out);
    write(cost.totals(), out);
    out.writeLong(cost.lastRunMicros());
    Wire.writeText(cost.lastError(), out);
    writeNumbers(cost.nodes(), out);
    Wire.writeText(cost.plan(), out);
  }

  private static StatementCost cost(DataInputStream in) throws IOException {
    return new StatementCost(
        key(in),
        in.readUTF(),
        in.readUTF(),
        timing(in),
        timing(in),
        timing(in),
        totals(in),
        in.readLong(),
        Wire.readText(in),
        Wire.readList(in, DataInputStream::readLong),
        Wire.readText(in));
  }

  private static void write(Timing timing, DataOutputStream out) throws IOException {
    out.writeLong(timing.count());
    out.writeDouble(timing.total());
    out.writeDouble(timing.min());
    out.writeDouble(timing.max());
    out.writeDouble(timing.squares());
  }

  private static Timing timing(DataInputStream in) throws IOException {
    return new Timing(
        in.readLong(), in.readDouble(), in.readDouble(), in.readDouble(), in.readDouble());
  }

  private static void write(Totals totals, DataOutputStream out) throws IOException {
    out.writeLong(totals.rows());
    out.writeLong(totals.errors());
    out.writeLong(totals.retries());
    out.writeLong(totals.temporaryBytes());
    out.writeLong(totals.lockNanos());
    out.writeLong(totals.consensusNanos());
    out.writeLong(totals.oracleNanos());
  }

  private static Totals totals(DataInputStream in) throws IOException {
    return new Totals(
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong(),
        in.readLong());
  }
}
