package io.massifdb.expression.program;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.admission.Work;
import java.util.concurrent.CancellationException;

/// What a program sees beside the data: no session, and as its cancellation the interrupt of the
/// request's thread.

enum ScanContext implements EvaluationContext {
  INSTANCE;

  @Override
  public void checkCancelled() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException();
    }
    Work.checkpoint();
  }
}
