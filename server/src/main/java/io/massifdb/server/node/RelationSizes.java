package io.massifdb.server.node;

import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.systemcatalog.state.SystemState.RowCounts;
import io.massifdb.txnlayer.routing.RangeSender;
import io.massifdb.txnlayer.routing.RoutedAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Asks the ranges for the uncompressed size of a table's rows or of an index, in one replica.
public final class RelationSizes {
  private static final Duration BUDGET = Duration.ofSeconds(30);

  /// Short, so that an unavailable range does not delay the view's other columns.
  private static final Duration ROWS_BUDGET = Duration.ofSeconds(5);

  private final RangeSender sender;

  public record Sizes(long tableBytes, long indexBytes, long rows) {}

  RelationSizes(RangeSender sender) {
    this.sender = sender;
  }

  long bytes(TableDescriptor table, IndexDescriptor index) {
    return bytes(measure(table, index, BUDGET));
  }

  RowCounts rows(TableDescriptor table) {
    return counts(measure(table, table.primary(), ROWS_BUDGET));
  }

  long liveRows(KeySpan span) {
    return counts(measure(span, "the table", BUDGET)).live();
  }

  private static RowCounts counts(List<Answer.Size> parts) {
    return new RowCounts(
        parts.stream().mapToLong(Answer.Size::liveKeys).sum(),
        parts.stream().mapToLong(Answer.Size::deadVersions).sum());
  }

  /// Null if a range gives no answer within the budget, which is for each index.
  public @Nullable Sizes of(TableDescriptor table, Duration budget) {
    try {
      List<Answer.Size> rows = measure(table, table.primary(), budget);
      long indexBytes = 0;
      for (IndexDescriptor index : table.indexes()) {
        indexBytes += bytes(measure(table, index, budget));
      }
      return new Sizes(bytes(rows), indexBytes, counts(rows).live());
    } catch (SqlException _) {
      return null;
    }
  }

  private static long bytes(List<Answer.Size> parts) {
    return parts.stream().mapToLong(Answer.Size::bytes).sum();
  }

  private List<Answer.Size> measure(TableDescriptor table, IndexDescriptor index, Duration budget) {
    return measure(table.storageId().span(index.id()), "\"" + table.name() + "\"", budget);
  }

  /// @param name what the span is called in an error
  private List<Answer.Size> measure(KeySpan span, String name, Duration budget) {
    List<Request> measure = List.of(new Request.Upkeep.MeasureSpan(span));
    List<Answer.Size> parts = new ArrayList<>();
    for (RoutedAnswer part : sender.sendAcross(null, measure, budget, null)) {
      Work.checkpoint();
      if (!(part.answer() instanceof Answer.Size size)) {
        String cause =
            part.answer() instanceof Answer.Refused refused
                ? refused.message()
                : part.answer().toString();
        throw new SqlException(
            new SqlState("57P03"), "could not get the size of " + name + ": " + cause);
      }
      parts.add(size);
    }
    return parts;
  }
}
