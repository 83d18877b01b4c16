package io.massifdb.rangestore.evaluation;

import io.massifdb.kvapi.ScanFilter;
import io.massifdb.kvapi.port.ScanEvaluator;
import io.massifdb.rangestore.concurrency.PredicateTable;
import io.massifdb.rangestore.versions.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds a write of a batch that would invalidate a read under a predicate lock (ADR 0179).
final class PredicateCheck {
  private final ScanEvaluator programs;

  PredicateCheck(ScanEvaluator programs) {
    this.programs = programs;
  }

  PredicateTable.@Nullable Wait firstWait(BatchEvaluation evaluation, List<PlannedWrite> writes) {
    if (writes.isEmpty() || !evaluation.heedsPredicates) {
      return null;
    }
    for (PredicateTable.Lock lock : evaluation.predicates.before(evaluation.header().id())) {
      ScanFilter filter = lock.filter();
      RowJudge judge = filter == null ? null : new RowJudge(programs, filter);
      for (PlannedWrite write : writes) {
        if (lock.span().contains(write.key())
            && write.needsWrite()
            && write.sequence() != WriteEvaluation.NO_VALUE
            && (judge == null || matters(evaluation, judge, write))) {
          return new PredicateTable.Wait(write.key(), lock.holder());
        }
      }
    }
    return null;
  }

  private static boolean matters(BatchEvaluation evaluation, RowJudge judge, PlannedWrite write) {
    Version newest = evaluation.reader.newest(write.key());
    return judge.matters(write.key(), newest == null ? null : newest.value(), write.value());
  }
}
