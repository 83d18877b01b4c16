package io.massifdb.execution.flow;

import io.massifdb.txnlayer.RangePart;
import io.massifdb.txnlayer.Transaction;
import java.util.List;

/// The parts of a scan that flows can read for a transaction, each with the node that leads it.
public record FlowTargets(Flows flows, Transaction transaction, List<RangePart> parts) {}
