package io.massifdb.server.node;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.time.Duration;
import java.util.List;

/** Asks the ranges for the uncompressed size of a table's rows or of an index, in one replica. */
final class RelationSizes {
  private static final Duration BUDGET = Duration.ofSeconds(30);

  private final RangeSender sender;

  RelationSizes(RangeSender sender) {
    this.sender = sender;
  }

  long bytes(TableDescriptor table, IndexDescriptor index) {
    KeySpan span = KeySpan.prefix(new Key(KeyCodec.indexPrefix(table.id(), index.id())));
    List<Request> measure = List.of(new Request.Upkeep.MeasureSpan(span));
    long bytes = 0;
    for (RoutedAnswer part : sender.sendAcross(null, measure, BUDGET, null)) {
      Work.checkpoint();
      if (!(part.answer() instanceof Answer.Size size)) {
        String cause =
            part.answer() instanceof Answer.Refused refused
                ? refused.message()
                : part.answer().toString();
        throw new SqlException(
            new SqlState("57P03"), "could not get the size of \"" + table.name() + "\": " + cause);
      }
      bytes += size.bytes();
    }
    return bytes;
  }
}
