package io.massifdb.execution.operator.join;

import io.massifdb.catalog.layout.IndexLayout;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.memory.RowStore;
import io.massifdb.execution.operator.Expressions;
import io.massifdb.execution.operator.OnDemandOperator;
import io.massifdb.execution.operator.Operator;
import io.massifdb.execution.operator.scan.EncodedProgram;
import io.massifdb.execution.operator.scan.RowFetcher;
import io.massifdb.execution.operator.scan.ScanRestriction;
import io.massifdb.execution.usage.Reads;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.hashtable.KeyFilter;
import io.massifdb.expression.program.ScanOutput;
import io.massifdb.expression.program.ScanProgram;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.tree.Expression.Column;
import io.massifdb.expression.vector.Batch;
import io.massifdb.expression.vector.Vector;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.cost.JoinCosts;
import io.massifdb.planner.plan.JoinKind;
import io.massifdb.planner.plan.PhysicalPlan;
import io.massifdb.planner.plan.PhysicalPlan.HashJoin;
import io.massifdb.planner.plan.PhysicalPlan.LookupJoin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Joins groups of input rows with an index. One scan, filtered at the ranges, reads the entries
/// for all keys of a group. The group and its entries are then hash-joined, so every kind of join
/// behaves as a hash join does.
///
/// A small group with complete keys of a unique index is read by key instead ([RowFetcher]).
///
/// Groups start small, in case there is a LIMIT above, and grow while they find few entries. A
/// group whose entries exceed an operator's memory is halved.
public final class LookupJoinOperator implements OnDemandOperator {
  private static final int FIRST_ROWS = 32;

  /// The most entries that a group should find, because they are held in memory.
  private static final int ENTRIES_MAX = 16_384;

  private static final int PAGE_PARTNERS_MIN = 8;

  private final IndexLayout index;
  private final PhysicalPlan.IndexScan entries;
  private final Operator input;
  private final InputGroups groups;
  private final LookupJoin plan;
  private final ScanRestriction tests;
  private final Expressions keys;
  private final boolean findsOne;
  private final OneBatch group = new OneBatch();
  private final @Nullable RowFetcher fetcher;
  private final ExecutionContext context;

  // Created on demand. Most reads through a secondary index never need them.
  private @Nullable HashJoinOperator join;
  private byte @Nullable [] program;

  private List<ScanProgram.JoinKey> joinKeys = List.of();
  private final Deque<Batch> halves = new ArrayDeque<>(1);
  private int groupRows;
  private boolean joining;

  public LookupJoinOperator(LookupJoin plan, Operator input, ExecutionContext context) {
    this.plan = plan;
    this.entries = plan.entries();
    this.index = entries.index();
    this.input = input;
    this.groups = new InputGroups(input, plan.input().types());
    this.tests = new ScanRestriction(entries, null);
    this.keys = new Expressions(plan.keys(), context.parts());
    this.findsOne = index.unique() && plan.keys().size() == index.keyColumns().size();
    this.context = context;
    this.fetcher =
        RowFetcher.serves(plan)
            ? new RowFetcher(plan, keys, context.data(), context.evaluation(), context.parts())
            : null;
  }

  /// The join of a group with its entries.
  private static HashJoin matching(LookupJoin plan) {
    List<Expression> found = new ArrayList<>();
    for (int place : plan.places()) {
      found.add(new Column(place, plan.entries().columns().get(place).type()));
    }
    return new HashJoin(
        plan.columns(),
        plan.input(),
        plan.entries(),
        plan.kind(),
        plan.keys(),
        found,
        Collections.nCopies(found.size(), false),
        plan.condition(),
        false);
  }

  @Override
  public void restrict(int column, KeyFilter keys) {
    HashJoin matching = matching(plan);
    new JoinRestriction(
            plan.kind(), plan.input().columns().size(), matching.leftKeys(), matching.rightKeys())
        .restrict(column, keys, input, tests);
  }

  @Override
  public void open() {
    joinKeys = tests.takeKeys();
    program = null;
    groupRows = FIRST_ROWS;
    halves.clear();
    groups.open();
  }

  @Override
  public @Nullable Batch next(int wanted) {
    int inputRows = inputRowsFor(wanted);
    while (true) {
      Batch joined = joining ? join().next() : null;
      if (joined != null) {
        return joined;
      }
      endGroup();
      Batch rows =
          halves.isEmpty()
              ? groups.next(
                  context.isRowByRow(plan.input()) ? 1 : Math.min(groupRows, inputRows), inputRows)
              : halves.removeFirst();
      if (rows == null) {
        return null;
      }
      context.evaluation().checkCancelled();
      if (fetcher != null
          && rows.size() <= RowFetcher.ROWS_MAX
          && plan.kind() == JoinKind.INNER
          && !context.isRowByRow(plan)) {
        groupRows = growth();
        Batch pairs = fetcher.pairs(rows);
        if (pairs.size() > 0) {
          return pairs;
        }
        continue;
      }
      RowStore found = find(rows, wanted);
      if (found == null) {
        halves.addFirst(rows.part(rows.size() / 2, rows.size()));
        halves.addFirst(rows.part(0, rows.size() / 2));
        continue;
      }
      groupRows =
          Math.clamp((long) ENTRIES_MAX * rows.size() / Math.max(1, found.size()), 1, growth());
      group.batch = rows;
      joining = true;
      join().openWith(found);
    }
  }

  /// Returns twice the input rows expected to produce `wanted` matches, so that one round usually
  /// suffices.
  private int inputRowsFor(int wanted) {
    return wanted == ALL || !plan.kind().outputsBothSides()
        ? wanted
        : (int) Math.min(wanted, 2 * Math.ceil(wanted / plan.partners()));
  }

  private HashJoinOperator join() {
    if (join == null) {
      join = new HashJoinOperator(matching(plan), group, group, context.isRowByRow(plan), context);
    }
    return join;
  }

  private byte[] program() {
    if (program == null) {
      program =
          EncodedProgram.of(entries, null, joinKeys, context.evaluation(), context.parts()).bytes();
    }
    return program;
  }

  private int growth() {
    return Math.min(groupRows * 4, Batch.CAPACITY);
  }

  private void endGroup() {
    if (joining) {
      joining = false;
      join().close();
    }
  }

  /// Returns null if the rows have too many matches.
  private @Nullable RowStore find(Batch rows, int wanted) {
    RowStore found = new RowStore(entries.types(), context.memory());
    try {
      if (fetcher != null && rows.size() <= RowFetcher.ROWS_MAX) {
        Batch fetched = fetcher.entries(rows);
        if (fetched.size() > 0) {
          found.append(fetched);
        }
        return found;
      }
      List<KeySpan> spans = spans(rows);
      List<KeySpan> unread = stopsAtFirstPartner(wanted) ? readFirstEntries(spans, found) : spans;
      if (unread.isEmpty() || readAllEntries(unread, rows.size() > 1, found)) {
        return found;
      }
      found.close();
      return null;
    } catch (RuntimeException | Error failure) {
      found.close();
      throw failure;
    }
  }

  /// One scan over all keys is faster than a read per key, unless the keys have many entries. Under
  /// a limit the time hardly matters, but every entry read can conflict with a writer.
  private boolean stopsAtFirstPartner(int wanted) {
    return plan.needsOnePartner()
        && plan.partners() >= (wanted == ALL ? JoinCosts.SEEK : PAGE_PARTNERS_MIN);
  }

  /// Reads one entry of each span in one round. Returns the spans that still need a scan.
  private List<KeySpan> readFirstEntries(List<KeySpan> spans, RowStore found) {
    List<DataReads.@Nullable Page> pages =
        context
            .data()
            .reads()
            .firstPages(
                Each.map(
                    spans, it -> new DataReads.PageRead(KeySpans.of(it), false, program(), 1)));
    List<KeySpan> unread = new ArrayList<>();
    long visited = 0;
    for (int i = 0; i < spans.size(); i++) {
      DataReads.Page page = pages.get(i);
      if (page == null || (page.chunk().rows() == 0 && page.rest() != null)) {
        unread.add(spans.get(i));
      } else {
        append(page.chunk(), found);
      }
      visited += page == null ? 0 : page.visited();
    }
    Reads.lookup(context.data().usage(), plan, spans.size() - unread.size(), visited);
    return unread;
  }

  /// False when it gives up because the entries take more memory than an operator may hold.
  private boolean readAllEntries(List<KeySpan> spans, boolean mayGiveUp, RowStore found) {
    try (DataReads.Chunks chunks =
        context
            .data()
            .reads()
            .scan(Specs.scan(new KeySpans(spans), false, program(), 0, entries.locking()))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        context.evaluation().checkCancelled();
        append(chunk, found);
        if (mayGiveUp && found.heldBytes() > context.memory().operatorBytes()) {
          return false;
        }
      }
      Reads.lookup(context.data().usage(), plan, spans.size(), chunks.visited());
      return true;
    }
  }

  private void append(DataReads.Chunk chunk, RowStore found) {
    byte[] output = chunk.output();
    if (output != null && chunk.rows() > 0) {
      ScanOutput.batches(output, entries.types()).forEach(found::append);
    }
  }

  /// Returns the index spans that hold the rows' matches, in key order.
  private List<KeySpan> spans(Batch rows) {
    Vector[] values = keys.evaluate(rows, context.evaluation());
    List<Key> wanted = new ArrayList<>(rows.size());
    @Nullable Object[] parts = new @Nullable Object[values.length];
    for (int i = 0; i < rows.size(); i++) {
      boolean hasNull = false;
      for (int k = 0; k < parts.length; k++) {
        parts[k] = values[k].get(rows.row(i));
        hasNull |= parts[k] == null;
      }
      if (!hasNull) { // NULL equals nothing.
        wanted.add(index.keyOf(Arrays.asList(parts)));
      }
    }
    wanted.sort(null);
    List<KeySpan> spans = new ArrayList<>(wanted.size());
    Key last = null;
    for (Key key : wanted) {
      if (!key.equals(last)) {
        spans.add(findsOne ? KeySpan.of(key) : KeySpan.prefix(key));
      }
      last = key;
    }
    return spans;
  }

  @Override
  public void close() {
    endGroup();
    groups.close();
  }

  private static final class OneBatch implements Operator {
    private @Nullable Batch batch;

    @Override
    public void open() {}

    @Override
    public @Nullable Batch next() {
      Batch given = batch;
      batch = null;
      return given;
    }

    @Override
    public void close() {
      batch = null;
    }
  }
}
