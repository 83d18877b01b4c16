package io.massifdb.rangestore.mvcc;

import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.StagedWrite;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.rangestore.encoding.ByteSink;
import io.massifdb.rangestore.encoding.ByteSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// The replicated state of a transaction, stored with its anchor key (R10).
///
/// - Pending or a pushed commit creates a PENDING record.
/// - Stage turns an absent or PENDING record into STAGING.
/// - Commit or recovery turns STAGING into COMMITTED, and Commit does so for PENDING too.
/// - Abort or silence turns an absent or PENDING record into ABORTED. Only the coordinator or
///   recovery aborts a STAGING one.
/// - A write that waits for long turns an absent, finishing or STAGING record into PENDING (R18).
/// - The coordinator turns PENDING into PREPARED, which only a decision ends (R15).
///
/// It is stored in family META at `LocalKeys.record`: a status byte, and an 8-byte timestamp unless
/// ABORTED. STAGING adds its writes (key, 4-byte sequence) and flushed spans, and COMMITTED the
/// spans to resolve. PREPARED has no timestamp, but such spans and its listing (key, value). Each
/// list starts with a varint count.
public sealed interface TransactionRecord {
  /// A `finishing` transaction can no longer be pushed; its coordinator was told to commit at `at`.
  record Pending(boolean finishing, Timestamp at) implements TransactionRecord {}

  record Staging(Timestamp at, List<StagedWrite> writes, List<KeySpan> flushed)
      implements TransactionRecord {
    public Staging {
      writes = List.copyOf(writes);
      flushed = List.copyOf(flushed);
    }
  }

  /// See [io.massifdb.kvapi.CommitForm.Prepared].
  record Prepared(List<KeySpan> spans, KeyValue listing) implements TransactionRecord {
    public Prepared {
      spans = List.copyOf(spans);
    }
  }

  /// `writes` must be resolved before the record may be removed.
  record Committed(Timestamp at, List<KeySpan> writes) implements TransactionRecord {
    public Committed {
      writes = List.copyOf(writes);
    }
  }

  record Aborted() implements TransactionRecord {}

  default byte[] encode() {
    ByteSink sink = new ByteSink(64);
    switch (this) {
      case Pending pending -> sink.u8(pending.finishing ? 2 : 1).i64(pending.at.value());
      case Staging staging -> {
        sink.u8(3).i64(staging.at.value()).varint(staging.writes.size());
        for (StagedWrite write : staging.writes) {
          sink.key(write.key()).i32(write.sequence());
        }
        encodeSpans(sink, staging.flushed);
      }
      case Committed committed -> {
        sink.u8(4).i64(committed.at.value());
        encodeSpans(sink, committed.writes);
      }
      case Aborted _ -> sink.u8(5);
      case Prepared prepared -> {
        encodeSpans(sink.u8(7), prepared.spans);
        sink.key(prepared.listing.key()).bytes(Objects.requireNonNull(prepared.listing.value()));
      }
    }
    return sink.toBytes();
  }

  static TransactionRecord decode(byte[] encoded) {
    ByteSource source = new ByteSource(encoded);
    int status = source.u8();
    return switch (status) {
      case 1, 2 -> new Pending(status == 2, source.timestamp());
      case 3 -> {
        Timestamp at = source.timestamp();
        int count = source.varint();
        List<StagedWrite> writes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
          Key key = source.key();
          writes.add(new StagedWrite(key, source.i32()));
        }
        yield new Staging(at, writes, decodeSpans(source));
      }
      case 4 -> new Committed(source.timestamp(), decodeSpans(source));
      case 5 -> new Aborted();
      case 7 -> new Prepared(decodeSpans(source), new KeyValue(source.key(), source.bytes()));
      default -> throw new AssertionError("transaction record of unknown status " + status);
    };
  }

  private static void encodeSpans(ByteSink sink, List<KeySpan> spans) {
    sink.varint(spans.size());
    spans.forEach(sink::span);
  }

  private static List<KeySpan> decodeSpans(ByteSource source) {
    int count = source.varint();
    List<KeySpan> spans = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      spans.add(source.span());
    }
    return spans;
  }
}
