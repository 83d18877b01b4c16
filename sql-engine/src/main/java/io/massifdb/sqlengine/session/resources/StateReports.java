package io.massifdb.sqlengine.session.resources;

import io.massifdb.ddl.store.CatalogStore;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.sqlengine.execution.portal.Portal;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import org.jspecify.annotations.Nullable;

/// Tells a driver what its session consists of, so that it can go on in another or knows that it
/// must not (ADR 0164). Each value is a ParameterStatus before ReadyForQuery, and is sent only if
/// it has changed. A client gets none unless it has asked at its login.
public final class StateReports {
  private final SessionContext session;
  private final SessionTransaction transaction;
  private final SessionResources resources;
  private final CarriedSettings carried;
  private final CatalogStore catalog;
  private final MessageWriter writer;
  private final boolean isWanted;
  private final Report settings = new Report(CarriedSettings.SETTING);
  private final Report holds = new Report("massif.session_holds");
  private final Report sequences = new Report("massif.session_has_currval");
  private final Report effects = new Report("massif.transaction_has_lasting_effect");
  private final Report pending = new Report("massif.commit_changes_session");
  private long settingsVersion = -1;
  private long effectsBeforeTransaction;

  public StateReports(
      SessionContext session,
      SessionTransaction transaction,
      SessionResources resources,
      CarriedSettings carried,
      CatalogStore catalog,
      MessageWriter writer) {
    this.session = session;
    this.transaction = transaction;
    this.resources = resources;
    this.carried = carried;
    this.catalog = catalog;
    this.writer = writer;
    this.isWanted = "on".equals(session.settings().find("massif.report_session"));
  }

  private final class Report {
    private final String name;
    private @Nullable String told;

    Report(String name) {
      this.name = name;
    }

    void tell(String value) {
      if (!value.equals(told)) {
        told = value;
        writer.parameterStatus(name, value);
      }
    }

    void tell(boolean value) {
      tell(value ? "on" : "off");
    }
  }

  /// Writes what the client has not been told yet.
  public void send() {
    if (!isWanted) {
      return;
    }
    if (settingsVersion != session.settings().committedVersion()) {
      settingsVersion = session.settings().committedVersion();
      settings.tell(carried.text());
    }
    holds.tell(held());
    sequences.tell(resources.sequences().hasValues());
    boolean inBlock = transaction.status().inBlock();
    long lasting = transaction.nesting().lastingEffects();
    // A replay in another session would hide that the transaction was without its locks.
    effects.tell(
        lasting != effectsBeforeTransaction || (inBlock && transaction.hasExplicitLocks()));
    if (!inBlock) {
      effectsBeforeTransaction = lasting;
    }
    // This comes last. A client that hears it end, and then loses the connection, has the rest.
    pending.tell(inBlock && commitMayChangeSession());
  }

  /// Names one thing that no other session can be given; empty if there is none.
  private String held() {
    if (transaction.locks().owner().hasSessionLocks()) {
      return "an advisory lock";
    }
    if (hasTemporarySchema()) {
      return "temporary objects";
    }
    if (!resources.notifications().listening().isEmpty()) {
      return "a LISTEN";
    }
    if (resources.state().hasStatementOfPrepare()) {
      return "a statement of PREPARE";
    }
    if (resources.replication().hasTemporarySlot()) {
      return "a temporary replication slot";
    }
    if (resources.random().isSeeded()) {
      return "a seed of random()";
    }
    for (Portal portal : resources.portals().all().values()) {
      if (portal.heldColumns() != null) {
        return "a cursor WITH HOLD";
      }
    }
    return "";
  }

  private boolean hasTemporarySchema() {
    String name = session.searchPath().temporarySchema();
    return !name.isEmpty() && catalog.latest().schema(session.databaseId(), name).isPresent();
  }

  /// A deferred trigger may do anything.
  private boolean commitMayChangeSession() {
    if (session.settings().changeAtCommit()
        || !transaction.deferred().references().triggers().isEmpty()
        || (!session.searchPath().temporarySchema().isEmpty()
            && transaction.schema().hasOwnSchemaChanges())) {
      return true;
    }
    for (Portal portal : resources.portals().all().values()) {
      if (portal.holds()) {
        return true;
      }
    }
    return transaction.deferred().notifications().hasListen();
  }
}
