package io.massifdb.execution.vectorindex;

import io.massifdb.catalog.layout.VectorKeys;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.execution.access.DataAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.Specs;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.nearest.Candidates;
import io.massifdb.expression.nearest.Candidates.Candidate;
import io.massifdb.expression.nearest.NearestProgram;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.planner.plan.Locking;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Finds the entries of a vector index that may be nearest to a query. It descends the tree with
/// one scan for each level, in which the ranges score the entries and send only the best. The last
/// scan also reads the pending entries, among them the transaction's own.
public final class TreeSearch {
  /// The rows that one unit of `hnsw.ef_search` reads in a tree of [#USUAL_ROWS].
  private static final double ROWS_PER_WIDTH = 320;

  private static final double USUAL_ROWS = 100_000;

  /// For the same recall, a search must read more rows of a larger tree, by this power of its size.
  private static final double GROWTH = 0.4;

  /// A search reads this many centroids for each cell that it wants from among them.
  private static final double CENTROIDS_PER_CELL = 12;

  private static final int WIDTH_DEFAULT = 40;

  private final VectorLayout layout;
  private final TreeHead head;
  private final VectorKeys.Tree keys;
  private final float[] query;
  private final DataAccess data;
  private final int width;

  /// The share of the leaves that `ivfflat.probes` asks for.
  private final double shareMin;

  private long visited;

  private TreeSearch(
      VectorLayout layout,
      TreeHead head,
      float[] query,
      DataAccess data,
      EvaluationContext session) {
    this.layout = layout;
    this.head = head;
    this.keys = layout.keys().tree(head.generation());
    this.query = query;
    this.data = data;
    this.width = setting(session, VectorClasses.EF_SEARCH, WIDTH_DEFAULT);
    int probes = setting(session, VectorClasses.PROBES, 1);
    // One probe is the default, which asks for nothing.
    this.shareMin = layout.lists() == 0 || probes == 1 ? 0 : (double) probes / layout.lists();
  }

  private static int setting(EvaluationContext session, String name, int absent) {
    String value = session.setting(name);
    return value == null ? absent : Integer.parseInt(value);
  }

  /// Returns null if an exact search of the table is as quick, or if the session asks for one.
  public static @Nullable TreeSearch begin(
      VectorLayout layout, float[] query, DataAccess data, EvaluationContext session) {
    Optional<TreeHead> head =
        data.reads()
            .readInPlaceOf(
                layout.keys().allChanged(),
                () -> Optional.ofNullable(TreeHead.read(data, layout, Locking.NONE)));
    return head.filter(it -> it.rows() > layout.rootSizeMax())
        .map(it -> new TreeSearch(layout, it, query, data, session))
        .filter(it -> it.shareMin < 1)
        .orElse(null);
  }

  public long rows() {
    return head.rows();
  }

  /// The value of `hnsw.ef_search`.
  public int width() {
    return width;
  }

  /// Returns how many entries the ranges have examined.
  public long visited() {
    return visited;
  }

  /// Returns the best entries, each with the key of its row. A row may occur twice, or have changed
  /// or gone since its entry was written.
  ///
  /// @param effort multiplies the part of the tree that is read
  public List<Candidate> best(int count, double effort) {
    // The upkeep changes the tree and the pending entries all the time, but never the answer.
    return data.reads().readInPlaceOf(layout.keys().allChanged(), () -> descend(count, effort));
  }

  private List<Candidate> descend(int count, double effort) {
    List<KeySpan> spans = List.of(keys.children(head.root()));
    List<Candidate> leaves = new ArrayList<>();
    for (int level = head.height() - 1; level >= 0; level--) {
      List<Candidate> cells = scan(spans, cellsWanted(level, effort), List.of());
      spans = new ArrayList<>();
      for (Candidate cell : cells) {
        long id = keys.childOf(cell.key());
        spans.add(level == 0 ? keys.entries(id) : keys.children(id));
        if (level == 0) {
          leaves.add(new Candidate(cell.score(), spans.getLast().start()));
        }
      }
    }
    return bestRows(spans, leaves, count);
  }

  private List<Candidate> bestRows(List<KeySpan> spans, List<Candidate> leaves, int count) {
    leaves.sort(Comparator.comparing(Candidate::key));
    spans.add(layout.keys().allAdded());
    return Each.map(
        scan(spans, count, leaves), it -> new Candidate(it.score(), layout.keys().rowOf(it.key())));
  }

  private int cellsWanted(int level, double effort) {
    double rows =
        width
            * ROWS_PER_WIDTH
            * StrictMath.pow(Math.max(1, (double) head.rows() / USUAL_ROWS), GROWTH);
    double share = effort * Math.max(shareMin, rows / (double) head.rows());
    double cells = head.cells().get(level).doubleValue();
    return (int)
        Math.min(cells, Math.ceil(cells * share * StrictMath.pow(CENTROIDS_PER_CELL, level)));
  }

  private List<Candidate> scan(List<KeySpan> spans, int count, List<Candidate> leaves) {
    Candidates best = new Candidates(count);
    byte[] program = new NearestProgram(layout.nearness(), query, count, leaves).encode();
    try (DataReads.Chunks chunks =
        data.reads().scan(Specs.scan(KeySpans.union(spans), false, program, 0, Locking.NONE))) {
      for (DataReads.Chunk chunk = chunks.next(); chunk != null; chunk = chunks.next()) {
        byte[] output = chunk.output();
        if (output != null) {
          best.addOutput(output);
        }
      }
      visited += chunks.visited();
    }
    return best.bestFirst();
  }
}
