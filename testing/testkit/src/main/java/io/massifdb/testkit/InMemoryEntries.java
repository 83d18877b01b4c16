package io.massifdb.testkit;

import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.TransactionHeader;
import io.massifdb.kvapi.port.KvSender;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The unversioned entries of a system range, without a cluster.
public final class InMemoryEntries implements KvSender {
  private final TreeMap<Key, byte[]> entries = new TreeMap<>();

  @Override
  public List<Answer> send(
      @Nullable TransactionHeader transaction, List<Request> requests, Duration budget) {
    return requests.stream().map(this::answer).toList();
  }

  private Answer answer(Request request) {
    return switch (request) {
      case Request.MetaGet get -> new Answer.Value(entries.get(get.key()), Timestamp.ZERO);
      case Request.MetaScan scan ->
          new Answer.Pairs(
              entries.subMap(scan.span().start(), scan.span().end()).entrySet().stream()
                  .map(entry -> new KeyValue(entry.getKey(), entry.getValue()))
                  .toList(),
              null);
      case Request.MetaPut put -> {
        byte[] present = entries.get(put.key());
        if (!Arrays.equals(present, put.expected())) {
          yield new Answer.MetaConflict(present);
        }
        entries.put(put.key(), put.value());
        yield new Answer.Done();
      }
      default -> throw new AssertionError(request);
    };
  }
}
