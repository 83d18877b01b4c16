package io.massifdb.sqlengine.session;

import io.massifdb.sqlengine.telemetry.SlowStatements;
import io.massifdb.sqlengine.telemetry.StatementTrace;
import java.util.ArrayList;
import java.util.List;

/** Who hears of the statements of a session. The first to hear a beginning hears the end last. */
final class StatementListeners {
  private StatementListeners() {}

  static List<StatementListener> of(
      SqlServices services, SessionOpening opening, SessionResources resources, int processId) {
    List<StatementListener> listeners = new ArrayList<>();
    if (services.telemetry().tracer().isOn()) {
      listeners.add(
          new StatementTrace(services, opening.context(), opening.transaction(), processId));
    }
    listeners.add(new SlowStatements(services, opening.context(), processId));
    listeners.add(new StatementMetrics(services.metrics(), opening.transaction()));
    listeners.add(opening.context().usage());
    listeners.add(resources.statistics());
    return listeners;
  }
}
