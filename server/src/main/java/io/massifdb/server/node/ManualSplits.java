package io.massifdb.server.node;

import io.massifdb.cluster.membership.ClusterReply.StatusReport;
import io.massifdb.cluster.membership.NodeStanding;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.kvapi.Answer;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeyValue;
import io.massifdb.kvapi.Keys;
import io.massifdb.kvapi.Locality;
import io.massifdb.kvapi.NodeDescriptor;
import io.massifdb.kvapi.Request;
import io.massifdb.kvapi.port.KvSender;
import io.massifdb.sqlengine.state.RangeAdministration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/// Splits and unsplits ranges on a user's request.
final class ManualSplits implements RangeAdministration {
  private static final Duration BUDGET = Duration.ofSeconds(20);
  private static final int PAGE = 1_000;

  private final KvSender sender;
  private final Supplier<StatusReport> status;

  ManualSplits(KvSender sender, Supplier<StatusReport> status) {
    this.sender = sender;
    this.status = status;
  }

  @Override
  public List<Locality> localities() {
    StatusReport report = status.get();
    return report.members().stream()
        .filter(it ->
            report.standings().getOrDefault(it.id(), NodeStanding.ACTIVE) == NodeStanding.ACTIVE)
        .map(NodeDescriptor::locality)
        .toList();
  }

  @Override
  public void splitAt(Key key) {
    require(new Request.Split(key), "the range could not be split");
  }

  @Override
  public void unsplitAt(Key key) {
    require(new Request.Upkeep.Unsplit(key), "the range could not be unsplit");
  }

  @Override
  public void unsplitAll(KeySpan span) {
    starts(span).forEach(this::unsplitAt);
  }

  @Override
  public boolean isSplit(KeySpan span) {
    return !starts(new KeySpan(span.start().next(), span.end())).isEmpty();
  }

  /// Returns the current and former start keys of ranges in the span.
  private List<Key> starts(KeySpan span) {
    List<Key> starts = new ArrayList<>();
    Key from = Keys.directoryEntry(span.start());
    Key end = Keys.directoryEntry(span.end());
    while (from.compareTo(end) < 0) {
      Answer answer =
          sender.send(new Request.MetaScan(new KeySpan(from, end), false, PAGE), BUDGET);
      if (!(answer instanceof Answer.Pairs found)) {
        throw failure("the directory of ranges cannot be read", answer);
      }
      for (KeyValue entry : found.pairs()) {
        byte[] key = entry.key().bytes();
        starts.add(new Key(Arrays.copyOfRange(key, Keys.DIRECTORY_START.length(), key.length)));
      }
      from = found.pairs().size() < PAGE ? end : found.pairs().getLast().key().next();
    }
    return starts;
  }

  /// These requests are idempotent, so one whose answer was lost is sent again.
  private void require(Request request, String otherwise) {
    Answer answer = sender.send(request, BUDGET);
    if (answer instanceof Answer.Unknown) {
      answer = sender.send(request, BUDGET);
    }
    if (!(answer instanceof Answer.Done)) {
      throw failure(otherwise, answer);
    }
  }

  private static SqlException failure(String what, Answer answer) {
    return new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, what + ": " + answer);
  }
}
