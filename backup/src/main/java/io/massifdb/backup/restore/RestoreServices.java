package io.massifdb.backup.restore;

import io.massifdb.execution.memory.MemoryPool;
import io.massifdb.execution.spill.SpillSpace;
import io.massifdb.kvapi.admission.Admission;
import io.massifdb.sqlengine.state.RangeAdministration;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.sequence.SequenceStore;
import io.massifdb.sqlengine.state.statistics.StatisticsStore;
import io.massifdb.sqlengine.state.statistics.TableSampler;
import io.massifdb.sqlengine.transaction.usage.NodeUsage;

/// The further parts of a node that a restore needs to load, place and analyze its tables.
public record RestoreServices(
    RangeAdministration ranges,
    RangeScatter scatter,
    Admission admission,
    MemoryPool memory,
    SpillSpace spill,
    SequenceStore sequences,
    StatementPlanner planner,
    TableSampler sampler,
    StatisticsStore statistics,
    NodeUsage usage) {}
