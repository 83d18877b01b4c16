package io.massifdb.changefeed.protocol;

import io.massifdb.changefeed.decode.DecodedTransaction;
import io.massifdb.changefeed.decode.Decoder;
import io.massifdb.changefeed.decode.Spool;
import io.massifdb.changefeed.pgoutput.Messages;
import io.massifdb.changefeed.slot.Lsn;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.Lsns;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.kvapi.Timestamp;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

/// The result of `pg_logical_slot_peek_binary_changes` or `pg_logical_slot_get_binary_changes`. It
/// is spooled completely before its first row is read, so a slow client does not keep the slot
/// busy.
///
/// @param uptoLsn 0 for no limit
/// @param uptoRows 0 for no limit
record ChangeRows(Spool spool, long uptoLsn, long uptoRows) {
  private static final Duration WAIT = Duration.ofMillis(100);
  private static final List<SqlType> TYPES =
      List.of(SqlType.of(TypeKind.PG_LSN), SqlType.XID, SqlType.BYTEA);

  /// Returns the position before which every transaction is in the result.
  long fill(Decoder decoder, Timestamp now, Runnable check) {
    Timestamp last = uptoLsn == 0 || uptoLsn >= Lsn.of(now) ? now : Lsn.before(uptoLsn);
    decoder.hurryTo(now);
    while (decoder.position().isBefore(last) && (uptoRows <= 0 || spool.size() < uptoRows)) {
      check.run();
      try (DecodedTransaction transaction = decoder.next(WAIT)) {
        if (transaction != null && !transaction.commit().isAfter(last)) {
          int xid = Messages.xid(transaction.commit());
          decoder.send(
              transaction,
              (lsn, message, _) -> {
                check.run();
                ByteBuffer row = ByteBuffer.allocate(Integer.BYTES + message.length);
                spool.add(lsn, row.putInt(xid).put(message).array());
              });
        }
      }
    }
    return Lsn.of(Timestamp.min(last, decoder.position()));
  }

  Iterator<RecordValue> iterator() {
    Iterator<Spool.Entry> entries = spool.read();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return entries.hasNext();
      }

      @Override
      public RecordValue next() {
        Spool.Entry entry = entries.next();
        byte[] bytes = entry.bytes();
        return new RecordValue(
            TYPES,
            List.of(
                Lsns.datum(entry.number()),
                Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt()),
                Arrays.copyOfRange(bytes, Integer.BYTES, bytes.length)));
      }
    };
  }
}
