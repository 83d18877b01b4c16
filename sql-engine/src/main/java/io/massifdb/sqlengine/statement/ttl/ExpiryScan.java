package io.massifdb.sqlengine.statement.ttl;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.eval.CompiledExpression;
import io.massifdb.expression.eval.Evaluator;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.planner.plan.ExpressionTree;
import io.massifdb.txnlayer.ScanChunk;
import io.massifdb.txnlayer.ScanCursor;
import io.massifdb.txnlayer.ScanSpec;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// Finds the expired rows of one table or partition, page by page.
///
/// It reads an index by its keys and not by a query, for three reasons. A page reads a bounded
/// number of entries however few have expired, so its locks are short. The next page begins at the
/// last key with any kind of primary key, so no deleted row is passed twice. And an error of the
/// expression concerns only its own row.
final class ExpiryScan {
  /// The functions that keep the order of one argument while the other is constant.
  private static final Set<String> SHIFTS = Set.of("+", "-", "timezone", "to_timestamp");

  /// The types between which a cast keeps the order.
  private static final Set<TypeKind> ORDERED =
      EnumSet.of(
          TypeKind.DATE,
          TypeKind.TIMESTAMP,
          TypeKind.TIMESTAMPTZ,
          TypeKind.INT4,
          TypeKind.INT8,
          TypeKind.FLOAT8);

  /// An expression gave no time for the row, which therefore never expires.
  private static final long NEVER = Long.MAX_VALUE;

  private final TableDescriptor leaf;
  private final IndexLayout primary;
  private final RowTime ofRow;
  private final IndexLayout index;
  private final RowTime ofEntry;

  /// The first key of the index if its entries are in the order of expiration; else null.
  private final @Nullable IndexColumn order;

  /// @param sql the stored expression over the columns of `leaf`
  ExpiryScan(TableDescriptor leaf, String sql, Expression expiration) {
    TableLayout layout = TableLayout.of(leaf, "");
    this.leaf = leaf;
    this.primary = layout.primary();
    this.ofRow = RowTime.of(expiration, it -> leaf.ordinal(leaf.publicColumns().get(it).id()));
    int place = orderingColumn(expiration);
    int columnId = place < 0 ? 0 : leaf.publicColumns().get(place).id();
    IndexDescriptor chosen =
        leaf.allIndexes().stream()
            .filter(it -> isOrdered(it, columnId, sql))
            .findFirst()
            .orElse(null);
    this.order = chosen == null ? null : chosen.columns().getFirst();
    this.index = chosen == null ? primary : layout.index(chosen.id());
    this.ofEntry =
        order == null || order.columnId() == columnId
            ? ofRow
            : RowTime.of(new Expression.Column(order.columnId(), expiration.type()), leaf::ordinal);
  }

  private boolean isOrdered(IndexDescriptor candidate, int columnId, String sql) {
    if (!candidate.state().isPublic() || candidate.method() != null) {
      return false;
    }
    ColumnDescriptor first = leaf.column(candidate.columnIds().getFirst());
    String predicate = candidate.predicateSql();
    return (first.id() == columnId || (first.isExpression() && sql.equals(first.defaultSql())))
        && (predicate == null
            || predicate
                .replaceAll("[()]", "")
                .equals(StoredText.resolved(StoredText.column(columnId) + " IS NOT NULL")));
  }

  /// Returns the place of the one column with which the expression rises, or -1. Months and time
  /// zones can disturb that order by up to a day, which only delays the rows concerned.
  private static int orderingColumn(Expression time) {
    return switch (time) {
      case Expression.Column column -> column.index();
      case Expression.Cast cast
          when ORDERED.contains(cast.type().kind())
              && ORDERED.contains(cast.operand().type().kind()) ->
          orderingColumn(cast.operand());
      case Expression.Call call
          when RoutineFunctions.idOf(call.function()) == 0
              && SHIFTS.contains(call.function().name()) -> {
        List<Expression> arguments = call.arguments();
        Expression moving =
            call.function().name().equals("timezone") ? arguments.getLast() : arguments.getFirst();
        boolean shifts =
            Each.filter(arguments, it -> !ExpressionTree.columns(it).isEmpty())
                    .equals(List.of(moving))
                && (arguments.size() == 2 || call.function().name().equals("to_timestamp"));
        yield shifts && ORDERED.contains(moving.type().kind()) ? orderingColumn(moving) : -1;
      }
      default -> -1;
    };
  }

  TableDescriptor leaf() {
    return leaf;
  }

  /// Whether a key of an earlier page still belongs to the table. TRUNCATE and rewrites move it.
  boolean stores(Key key) {
    return primary.span().contains(key);
  }

  /// @param after a key of another index, as after DDL, starts at the beginning again
  /// @param backward whether to read from the last rows to expire towards the first
  ExpiredPage read(
      Transaction transaction,
      @Nullable Key after,
      boolean backward,
      int limit,
      long cutoffMicros,
      EvaluationContext evaluation) {
    boolean reversed = backward != (order != null && order.descending());
    KeySpan rest = index.span();
    if (after != null && rest.contains(after)) {
      rest = reversed ? rest.before(after) : rest.from(after.next());
    }
    List<Key> keys = new ArrayList<>();
    if (rest == null) {
      return new ExpiredPage(keys, 0, null, null, null);
    }
    ScanSpec spec = ScanSpec.all(rest).withLimit(limit);
    int read = 0;
    Key last = null;
    Long reached = null;
    try (ScanCursor cursor = transaction.reads().scan(reversed ? spec.reversed() : spec)) {
      for (ScanChunk chunk = cursor.next(); chunk != null; chunk = cursor.next()) {
        for (KeyValue entry : ((ScanChunk.Pairs) chunk).pairs()) {
          Work.checkpoint();
          read++;
          last = entry.key();
          @Nullable Object[] row = decoded(index, entry.key(), requireNonNull(entry.value()));
          Long micros = timeUnlessFailing(row, evaluation);
          if (micros == null || micros <= cutoffMicros) {
            keys.add(primary.key(row));
            reached = order == null || micros == null ? reached : micros;
          } else if (!backward && endsScan(row)) {
            return new ExpiredPage(keys, read, null, reached, last);
          }
        }
      }
    }
    return new ExpiredPage(keys, read, read < limit ? null : last, reached, null);
  }

  /// Whether no expired row follows this one, which has not expired.
  private boolean endsScan(@Nullable Object[] row) {
    return order != null
        && (row[leaf.ordinal(order.columnId())] != null
            || order.nullsFirst() == order.descending());
  }

  /// Returns null if the expression fails. The delete then meets the error, and reports it.
  private @Nullable Long timeUnlessFailing(@Nullable Object[] row, EvaluationContext evaluation) {
    try {
      return ofEntry.micros(row, evaluation);
    } catch (SqlException e) {
      if (JobErrors.isTransient(e) || e.state().equals(SqlState.QUERY_CANCELED)) {
        throw e;
      }
      return null;
    }
  }

  /// Returns the values of the row's primary key if it has expired, and else null.
  @Nullable Object @Nullable [] keyIfExpired(
      Key key, byte @Nullable [] value, long cutoffMicros, EvaluationContext evaluation) {
    if (value == null) {
      return null;
    }
    @Nullable Object[] row = decoded(primary, key, value);
    if (!hasExpired(row, cutoffMicros, evaluation)) {
      return null;
    }
    @Nullable Object[] values = new @Nullable Object[primary.keyOrdinals().size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = row[primary.keyOrdinals().get(i)];
    }
    return values;
  }

  private boolean hasExpired(
      @Nullable Object[] row, long cutoffMicros, EvaluationContext evaluation) {
    return ofRow.micros(row, evaluation) <= cutoffMicros;
  }

  /// Returns a key as the detail of a constraint's error shows it.
  String describe(Key key) {
    @Nullable Object[] values = KeyCodec.decode(key.bytes(), primary.keyColumns());
    List<String> texts = new ArrayList<>();
    for (KeyColumn column : primary.keyColumns()) {
      texts.add(
          TextFormat.format(
              requireNonNull(values[texts.size()]), column.type(), EvaluationContext.NONE));
    }
    return "(%s)=(%s)".formatted(String.join(", ", primary.keyNames()), String.join(", ", texts));
  }

  /// Whether [#describe] can tell a user which row it is. The key of a text with a collation holds
  /// only its sort key.
  boolean hasReadableKeys() {
    return !leaf.hasImplicitKey()
        && Each.all(primary.keyColumns(), it -> KeyCodec.isExact(it.type()));
  }

  private @Nullable Object[] decoded(IndexLayout layout, Key key, byte[] value) {
    @Nullable Object[] row = new @Nullable Object[leaf.columns().size()];
    layout.decode(key.bytes(), value, row);
    return row;
  }

  /// An expression over only the columns that it reads.
  ///
  /// @param ordinals the places of those columns in a table row
  private record RowTime(CompiledExpression time, List<SqlType> types, List<Integer> ordinals) {
    static RowTime of(Expression time, IntUnaryOperator ordinalOfColumn) {
      List<SqlType> types = new ArrayList<>();
      List<Integer> ordinals = new ArrayList<>();
      Expression narrow =
          ExpressionTree.transform(
              time,
              node -> {
                if (!(node instanceof Expression.Column column)) {
                  return node;
                }
                types.add(column.type());
                ordinals.add(ordinalOfColumn.applyAsInt(column.index()));
                return new Expression.Column(types.size() - 1, column.type());
              });
      return new RowTime(Evaluator.compileResult(narrow), types, ordinals);
    }

    long micros(@Nullable Object[] row, EvaluationContext evaluation) {
      Vector[] columns = Batch.vectors(types, 1);
      for (int i = 0; i < columns.length; i++) {
        columns[i].append(row[ordinals.get(i)]);
      }
      return time.evaluate(new Batch(1, columns), evaluation).get(0) instanceof Long micros
          ? micros
          : NEVER;
    }
  }
}
