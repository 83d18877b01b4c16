package io.massifdb.expression.call;

import io.massifdb.kvapi.FormatFeature;
import java.util.function.Predicate;

/// The context of work that has no session, and whose values other nodes may read.
public class NodeContext implements EvaluationContext {
  private final Predicate<FormatFeature> active;

  public NodeContext(Predicate<FormatFeature> active) {
    this.active = active;
  }

  @Override
  public final boolean isActive(FormatFeature feature) {
    return active.test(feature);
  }
}
