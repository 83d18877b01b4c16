package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.ChangeHistory.Delivered;
import io.massifdb.simulation.workload.ChangeHistory.Row;
import io.massifdb.simulation.workload.ChangeHistory.RowChange;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads a replication slot by SQL, through whichever node a client is connected to: it peeks at
/// the messages of pgoutput, hands them to the checker, and mostly confirms them. Each table has an
/// id and a tag as its first columns, and only numbers.
final class SlotConsumer {
  private final ChangeHistory checker;
  private final Map<Integer, String> tables = new TreeMap<>();

  /// The slot cannot stand further: a confirmation whose answer was lost may have counted.
  private long confirmedMax;

  SlotConsumer(ChangeHistory checker) {
    this.checker = checker;
  }

  static void create(Actor actor, List<String> tables) {
    tables.forEach(table -> actor.untilDone("ALTER TABLE " + table + " REPLICA IDENTITY FULL"));
    actor.untilDone("CREATE PUBLICATION everything FOR ALL TABLES");
    actor.untilDone("SELECT lsn FROM pg_create_logical_replication_slot('changes', 'pgoutput')");
  }

  void consume(Actor actor, int messagesMax) {
    String peek =
        "SELECT encode(data, 'hex') FROM pg_logical_slot_peek_binary_changes('changes', NULL, "
            + messagesMax
            + ", 'proto_version', '1', 'publication_names', 'everything')";
    List<String> messages = new ArrayList<>();
    var _ =
        actor.alone(
            answer ->
                answer.rows().forEach(row -> messages.add(Objects.requireNonNull(row.getFirst()))),
            peek);
    long last = take(messages, confirmedMax);
    if (last != 0 && actor.random().chance(0.8)) {
      confirmedMax = Math.max(confirmedMax, last);
      actor.attempt(
          "SELECT end_lsn FROM pg_replication_slot_advance('changes', '%X/%X')"
              .formatted(last >>> 32, last & 0xFFFFFFFFL));
    }
  }

  /// Returns the end of the last transaction, or 0.
  private long take(List<String> messages, long bound) {
    long last = 0;
    Delivered open = null;
    for (String hex : messages) {
      ByteBuffer message = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
      char kind = (char) message.get();
      if ((kind == 'B') != (open == null)) {
        throw new InvariantViolation("the slot sends " + kind + " out of turn");
      }
      if (open == null) {
        open = new Delivered();
      } else if (kind == 'C') {
        long end = message.getLong(10);
        checker.deliver(last == 0 ? Math.min(end - 1, bound) : last, end, open);
        last = end;
        open = null;
      } else {
        add(kind, message, open);
      }
    }
    if (open != null) {
      throw new InvariantViolation("the slot ends within a transaction");
    }
    return last;
  }

  private void add(char kind, ByteBuffer message, Delivered transaction) {
    switch (kind) {
      case 'R' -> {
        int oid = message.getInt();
        var _ = text(message);
        tables.put(oid, text(message));
      }
      case 'T' -> {
        int count = message.getInt();
        var _ = message.get();
        for (int i = 0; i < count; i++) {
          transaction.truncate(table(message));
        }
      }
      case 'I', 'U', 'D' -> {
        String table = table(message);
        List<Long> before = kind == 'I' ? null : tuple(message);
        List<Long> after = kind == 'D' ? null : tuple(message);
        if (before != null && after != null && !before.getFirst().equals(after.getFirst())) {
          add(table, before, null, transaction);
          add(table, null, after, transaction);
        } else {
          add(table, before, after, transaction);
        }
      }
      default -> throw new InvariantViolation("the slot sends a message of kind " + kind);
    }
  }

  private static void add(
      String table,
      @Nullable List<Long> before,
      @Nullable List<Long> after,
      Delivered transaction) {
    transaction.addInOrder(
        new Row(table, Objects.requireNonNullElse(before, after).getFirst()),
        new RowChange(before == null ? null : before.get(1), after == null ? null : after.get(1)));
  }

  private String table(ByteBuffer message) {
    return Objects.requireNonNull(tables.get(message.getInt()), "a table that was not described");
  }

  private static List<Long> tuple(ByteBuffer message) {
    var _ = message.get();
    List<Long> values = new ArrayList<>();
    for (int columns = message.getShort(); columns > 0; columns--) {
      var _ = message.get();
      byte[] value = new byte[message.getInt()];
      message.get(value);
      values.add(Long.parseLong(new String(value, StandardCharsets.UTF_8)));
    }
    return values;
  }

  private static String text(ByteBuffer message) {
    StringBuilder text = new StringBuilder();
    for (byte next = message.get(); next != 0; next = message.get()) {
      text.append((char) next);
    }
    return text.toString();
  }
}
