package io.massifdb.sqlengine.state.prepared;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.IdSnapshot;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.sqlengine.state.peers.NodeQuestions;
import io.massifdb.sqlengine.state.peers.QuestionCodec;
import io.massifdb.sqllocks.lease.NodeLeases;
import io.massifdb.sqllocks.lease.ShownIds;
import io.massifdb.txnlayer.TransactionRetryException;
import io.massifdb.txnlayer.coordinator.TransactionCoordinator;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/// Finds out which transactions have ended, from the list of prepared transactions and from the
/// [ShownIds] of each gateway (ADR 0177). It fails rather than take a running one for ended. Calls
/// block. Thread-safe.
public final class ClusterIds {
  private static final String RUNNING = "running-ids";
  private static final String STATUS = "id-status";
  private static final SqlState SNAPSHOT_TOO_OLD = new SqlState("72000");

  private final CatalogStore catalog;
  private final TransactionCoordinator transactions;
  private final NodeQuestions questions;

  public ClusterIds(
      CatalogStore catalog, TransactionCoordinator transactions, NodeQuestions questions) {
    this.catalog = catalog;
    this.transactions = transactions;
    this.questions = questions;
  }

  /// Makes this node answer the questions of all nodes.
  public static void serve(NodeQuestions questions, ShownIds own) {
    questions.answer(
        RUNNING,
        question -> QuestionCodec.runningIds(own.runningAt(new Timestamp(asked(question)))));
    questions.answer(
        STATUS, question -> own.status(asked(question)).name().getBytes(StandardCharsets.US_ASCII));
  }

  /// The list is read first, because a node that removes an entry remembers it beforehand.
  ///
  /// @param isFixed whether a new attempt of the transaction would have the same snapshot
  public IdSnapshot snapshot(Timestamp at, boolean isFixed) {
    NavigableSet<Long> running = new TreeSet<>(listedIds());
    List<NodeId> gateways = gatewaysAfter(at);
    Map<NodeId, byte[]> answers = questions.ask(gateways, RUNNING, question(at.value())).byNode();
    for (NodeId node : gateways) {
      byte[] answer = answers.get(node);
      List<Long> ids = answer == null ? null : QuestionCodec.runningIds(answer);
      if (ids == null) {
        String message =
            "cannot tell which transactions were running at the snapshot: node %d %s"
                .formatted(
                    node.value(),
                    answer == null ? "does not answer" : "does not remember that time");
        throw isFixed
            ? new SqlException(SNAPSHOT_TOO_OLD, message)
            : new TransactionRetryException(message);
      }
      running.addAll(ids);
    }
    return IdSnapshot.of(running.headSet(at.value()), at.value());
  }

  public ShownIds.Status status(long id) {
    Timestamp now = transactions.now();
    if (Long.compareUnsigned(id, now.value()) > 0) {
      throw SqlException.invalidParameter(
          "transaction ID " + Long.toUnsignedString(id) + " is in the future");
    }
    // A running transaction passes from its gateway to the list, and its outcome from the list to
    // another node. So the nodes are asked on both sides of reading the list.
    ShownIds.Status status = statusAtGateways(id, now);
    if (status != ShownIds.Status.UNKNOWN) {
      return status;
    }
    return listedIds().contains(id) ? ShownIds.Status.RUNNING : statusAtGateways(id, now);
  }

  private ShownIds.Status statusAtGateways(long id, Timestamp now) {
    return questions.ask(gatewaysAfter(now), STATUS, question(id)).byNode().values().stream()
        .map(answer -> ShownIds.Status.valueOf(new String(answer, StandardCharsets.US_ASCII)))
        .max(Comparator.naturalOrder())
        .orElse(ShownIds.Status.UNKNOWN);
  }

  private List<Long> listedIds() {
    return Each.map(catalog.locks().prepared().list().all(), it -> it.entry().shownId());
  }

  /// No transaction commits at or above the expiry of its node's lease (R5).
  private List<NodeId> gatewaysAfter(Timestamp at) {
    Map<NodeId, NodeLeases.Entry> leases = new NodeLeases(catalog.entries()).all();
    return leases.entrySet().stream()
        .filter(it -> it.getValue().isAlive(at))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static byte[] question(long number) {
    return QuestionCodec.numbers(List.of(number));
  }

  private static long asked(byte[] question) {
    return QuestionCodec.numbers(question).getFirst();
  }
}
