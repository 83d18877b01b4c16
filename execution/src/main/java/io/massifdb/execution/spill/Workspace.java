package io.massifdb.execution.spill;

import io.massifdb.execution.memory.MemoryBudget;
import io.massifdb.expression.call.EvaluationContext;

/// The resources with which a statement keeps rows: its memory, the disk for what does not fit, and
/// the evaluation context that tells whether the statement was cancelled.
public record Workspace(MemoryBudget memory, SpillSpace spill, EvaluationContext evaluation) {}
