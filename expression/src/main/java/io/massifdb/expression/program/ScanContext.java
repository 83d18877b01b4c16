package io.massifdb.expression.program;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.admission.Work;
import java.util.concurrent.CancellationException;

/// The context of a program at a range. It has no session, and interrupting the request's thread
/// cancels it.
final class ScanContext implements EvaluationContext {
  @Override
  public void checkCancelled() {
    if (Thread.currentThread().isInterrupted()) {
      throw new CancellationException();
    }
    Work.checkpoint();
  }
}
