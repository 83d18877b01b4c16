package io.massifdb.sqllocks.prepared;

import io.massifdb.cluster.meta.MetaEntries;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.KvSender;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Stores each [PreparedEntry] in a numbered slot, and a pointer to that slot under its gid. One
/// command changes both, so the pointers keep gids unique and the slots limit the number of
/// entries. Calls block. Thread-safe.
public final class PreparedList {
  private static final Key SLOTS = Key.of(0x01, 0x7C, 0x01);
  private static final Key GIDS = Key.of(0x01, 0x7C, 0x02);
  private static final int SLOT_KEY_BYTES = SLOTS.length() + Integer.BYTES;
  private static final Duration BUDGET = Duration.ofSeconds(10);
  private static final int UNANSWERED_MAX = 3;

  private final KvSender sender;
  private final MetaEntries entries;

  /// @param stored the entry's key and bytes. A range that misses the entry of one of its records
  ///   stores it again under a longer key, without a pointer
  public record Listed(PreparedEntry entry, KeyValue stored) {}

  public sealed interface Addition {
    record Added(Listed listed) implements Addition {}

    record GidTaken() implements Addition {}

    record Full() implements Addition {}
  }

  public PreparedList(KvSender sender) {
    this.sender = sender;
    this.entries = new MetaEntries(sender);
  }

  public List<Listed> all() {
    List<Listed> all = new ArrayList<>();
    entries.forEach(
        KeySpan.prefix(SLOTS),
        pair -> all.add(listed(pair.key(), Objects.requireNonNull(pair.value()))));
    return all;
  }

  public @Nullable Listed find(String gid) {
    byte[] pointer = entries.get(gidKey(gid));
    byte[] value = pointer == null ? null : entries.get(slotIn(pointer));
    Listed found = pointer == null || value == null ? null : listed(slotIn(pointer), value);
    return found != null && found.entry.gid().equals(gid)
        ? found
        : all().stream().filter(it -> it.entry.gid().equals(gid)).findFirst().orElse(null);
  }

  /// Adds the entry in one of the first `slots` slots.
  public Addition add(PreparedEntry entry, int slots) {
    byte[] value = PreparedCodec.encode(entry);
    int first =
        Math.floorMod(
            Long.hashCode(entry.token().id().begin().value() * 0x9E3779B97F4A7C15L), slots);
    Key slot = slotKey(first);
    for (int unanswered = 0; ; ) {
      byte[] pointer = pointer(entry, slot);
      List<Answer> answers =
          sender.send(
              null,
              List.of(
                  new Request.MetaPut(gidKey(entry.gid()), pointer, null),
                  new Request.MetaPut(slot, value, null)),
              BUDGET);
      if (Each.all(answers, Answer.Done.class::isInstance)) {
        return new Addition.Added(new Listed(entry, new KeyValue(slot, value)));
      }
      if (answers.getFirst() instanceof Answer.MetaConflict(byte[] present) && present != null) {
        // An attempt whose answer was lost may have stored it.
        Key taken = slotIn(present);
        return Arrays.equals(present, pointer(entry, taken))
            ? new Addition.Added(new Listed(entry, new KeyValue(taken, value)))
            : new Addition.GidTaken();
      }
      if (answers.getLast() instanceof Answer.MetaConflict) {
        Key free = freeSlot(first, slots);
        if (free == null) {
          return new Addition.Full();
        }
        slot = free;
      } else if (++unanswered == UNANSWERED_MAX) {
        throw new SqlException(
            SqlState.CANNOT_CONNECT_NOW,
            "the system range cannot be reached: " + answers.getFirst());
      }
    }
  }

  private @Nullable Key freeSlot(int from, int slots) {
    Set<Key> taken = new HashSet<>();
    entries.forEach(KeySpan.prefix(SLOTS), pair -> taken.add(pair.key()));
    return IntStream.range(0, slots)
        .mapToObj(i -> slotKey((from + i) % slots))
        .filter(it -> !taken.contains(it))
        .findFirst()
        .orElse(null);
  }

  /// Removes the entry if it is still there. Returns false if the system range did not answer.
  public boolean remove(Listed listed) {
    Key key = listed.stored.key();
    List<Request> requests =
        new ArrayList<>(List.of(new Request.MetaPut(key, null, listed.stored.value())));
    if (key.length() == SLOT_KEY_BYTES) {
      requests.add(
          new Request.MetaPut(gidKey(listed.entry.gid()), null, pointer(listed.entry, key)));
    }
    return Each.all(
        sender.send(null, requests, BUDGET),
        it -> it instanceof Answer.Done || it instanceof Answer.MetaConflict);
  }

  private static Listed listed(Key key, byte[] value) {
    return new Listed(PreparedCodec.decode(value), new KeyValue(key, value));
  }

  private static Key slotKey(int slot) {
    return Keys.append(SLOTS, ByteBuffer.allocate(Integer.BYTES).putInt(slot).array());
  }

  private static Key gidKey(String gid) {
    return Keys.append(GIDS, (gid + "\0").getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] pointer(PreparedEntry entry, Key slot) {
    return ByteBuffer.allocate(Long.BYTES + slot.length())
        .putLong(entry.token().id().begin().value())
        .put(slot.bytes())
        .array();
  }

  private static Key slotIn(byte[] pointer) {
    return new Key(Arrays.copyOfRange(pointer, Long.BYTES, pointer.length));
  }
}
