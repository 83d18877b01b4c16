package io.massifdb.execution.operator.gather;

import io.massifdb.execution.context.ExecutionContext;
import io.massifdb.execution.flow.FlowFailedException;
import io.massifdb.execution.flow.FlowRequest;
import io.massifdb.execution.flow.FlowRequest.Address;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.flow.Inflow;
import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.kvapi.KeySpan;
import io.massifdb.kvapi.KeySpans;
import io.massifdb.kvapi.NodeId;
import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.admission.Priority;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.trace.Span;
import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// The gateway's handle on the flows of one Gather with Shuffles below it (ADR 0063). A fragment
/// with a scan runs once on each node that is leaseholder for part of the scan; any other runs once
/// per partition. All run at the same time. Confined to the query's thread.
final class ShuffleSet implements AutoCloseable {
  private static final int CREDIT_BYTES = 128 << 10;

  private final Flows flows;
  private final Transaction transaction;

  /// For each scan, its spans by node.
  private final List<Map<NodeId, List<KeySpan>>> scans;

  private final List<NodeId> nodes;

  private final List<Address> started = new CopyOnWriteArrayList<>();
  private volatile boolean closed;

  private ShuffleSet(
      Flows flows,
      Transaction transaction,
      List<Map<NodeId, List<KeySpan>>> scans,
      List<NodeId> nodes) {
    this.flows = flows;
    this.transaction = transaction;
    this.scans = scans;
    this.nodes = nodes;
  }

  /// Returns null if the gateway is the leaseholder of everything scanned.
  static @Nullable ShuffleSet of(Flows flows, Transaction transaction, List<KeySpans> scans) {
    List<Map<NodeId, List<KeySpan>>> located = new ArrayList<>();
    Set<NodeId> nodes = new LinkedHashSet<>(List.of(flows.self()));
    for (KeySpans scan : scans) {
      Map<NodeId, List<KeySpan>> spans = new TreeMap<>();
      for (RangePart part : transaction.reads().parts(scan)) {
        spans.computeIfAbsent(part.node(), _ -> new ArrayList<>()).addAll(part.spans().all());
        nodes.add(part.node());
      }
      located.add(spans);
    }
    return nodes.size() == 1
        ? null
        : new ShuffleSet(
            flows,
            transaction,
            located,
            nodes.stream().limit(FlowRequest.Wiring.PARTITIONS_MAX).toList());
  }

  /// One fragment to run.
  ///
  /// @param scan the index of its scan among those of the set; -1 if it has none
  /// @param filter what that scan takes from its spans
  /// @param inputs the flows that feed each of its Shuffles
  /// @param feedsShuffle false if its rows go to the gateway
  /// @param sharers the number of fragments that share the query's memory limit on a node
  record Job(
      byte[] fragment,
      int scan,
      @Nullable ScanFilter filter,
      List<List<Address>> inputs,
      boolean feedsShuffle,
      int sharers) {}

  /// Returns when all its flows exist, so that no pull comes too early.
  ///
  /// @throws FlowFailedException when a node does not answer
  List<Address> start(Job job, ExecutionContext context) {
    if (started.isEmpty()) {
      flows.clock().schedule(Flows.BEAT, this::keepAlive);
    }
    List<Address> own = new ArrayList<>();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (NodeId node : job.scan() < 0 ? nodes : scans.get(job.scan()).keySet()) {
      List<KeySpan> spans = job.scan() < 0 ? null : scans.get(job.scan()).get(node);
      if (spans != null) {
        transaction.reads().addReads(spans, job.filter(), false);
      }
      FlowRequest.Open open = open(job, spans, own.size(), context);
      Address flow = new Address(node, flows.newId(transaction.id()));
      own.add(flow);
      started.add(flow);
      answers.add(flows.call(node, new FlowRequest(flow.id(), open)));
    }
    for (int i = 0; i < own.size(); i++) {
      flows.await(answers.get(i), context.evaluation());
      if (answers.get(i).isCompletedExceptionally()) {
        throw new FlowFailedException(own.get(i));
      }
    }
    return own;
  }

  private FlowRequest.Open open(
      Job job, @Nullable List<KeySpan> spans, int partition, ExecutionContext context) {
    MemoryBudget memory = context.memory();
    long share = memory.limitBytes() / job.sharers();
    return new FlowRequest.Open(
        transaction.readTimestamp(),
        job.fragment(),
        spans == null ? null : new KeySpans(spans),
        new FlowRequest.Wiring(job.feedsShuffle() ? nodes.size() : 0, partition, job.inputs()),
        CREDIT_BYTES,
        Math.min(memory.operatorBytes(), share / 4),
        share,
        context.profile() != null,
        transaction.lockTimeout(),
        Objects.requireNonNullElse(Work.priority(), Priority.FRESH),
        Span.current().context());
  }

  /// Starts pulling the frames that these flows send to the gateway.
  Inflow read(List<Address> sources, ExecutionContext context) {
    return new Inflow(flows, sources, FlowRequest.Pull.FOR_GATEWAY, context.evaluation());
  }

  /// Runs on the clock's thread, because the query's thread may be busy with rows for a long time.
  private void keepAlive() {
    if (!closed) {
      tellAll(new FlowRequest.Keep());
      flows.clock().schedule(Flows.BEAT, this::keepAlive);
    }
  }

  private void tellAll(FlowRequest.Action action) {
    started.forEach(flow -> flows.send(flow.node(), new FlowRequest(flow.id(), action)));
  }

  @Override
  public void close() {
    closed = true;
    tellAll(new FlowRequest.Close());
  }
}
