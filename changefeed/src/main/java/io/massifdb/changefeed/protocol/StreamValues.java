package io.massifdb.changefeed.protocol;

import io.massifdb.changefeed.decode.StreamServices;
import io.massifdb.expression.call.CatalogFunctionPort;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.TextStyle;
import io.massifdb.expression.datetime.TimeZoneSetting;
import io.massifdb.expression.zone.Zone;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.systemcatalog.function.CatalogFunctionImplementations;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.state.SystemState;
import java.util.List;

/// Formats values with the settings that the session had when its stream began. It uses no
/// transaction, so a stream holds no catalog lease.
final class StreamValues implements EvaluationContext {
  private final Zone zone;
  private final TextStyle style;
  private final long databaseId;
  private final String user;
  private final StreamServices services;

  StreamValues(SessionContext session, StreamServices services) {
    this.zone = TimeZoneSetting.parse(session.settings().get("TimeZone")).zone();
    this.style = session.settings().textStyle();
    this.databaseId = session.databaseId();
    this.user = session.user().current();
    this.services = services;
  }

  @Override
  public Zone timeZone() {
    return zone;
  }

  @Override
  public TextStyle textStyle() {
    return style;
  }

  /// Resolves the names in values of `regclass` and the other `reg` types.
  @Override
  public CatalogFunctionPort catalog() {
    return new CatalogFunctionImplementations(
        new SystemContext(
            services.catalog().latest(), databaseId, user, List.of(), SystemState.empty()));
  }
}
