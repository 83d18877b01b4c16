package io.massifdb.changefeed.subscription;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.changefeed.subscription.source.ConnectionInfo;
import io.massifdb.changefeed.subscription.source.Publisher;
import io.massifdb.changefeed.subscription.store.SubscribedTable;
import io.massifdb.changefeed.subscription.store.Subscription;
import io.massifdb.changefeed.subscription.store.SubscriptionStore;
import io.massifdb.changefeed.subscription.worker.SubscriptionJob;
import io.massifdb.changefeed.subscription.worker.SubscriptionServices;
import io.massifdb.cluster.job.JobStatus;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.value.Lsns;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.sqlengine.statement.subscription.SubscriptionStatements;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionSchema;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.SubscriptionChange;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one session's statements on subscriptions, in its transaction. Confined to the session's
/// thread.
final class SessionSubscriptions implements SubscriptionStatements.OfSession {
  private static final Logger LOG = LoggerFactory.getLogger(SessionSubscriptions.class);

  private final SubscriptionServices services;
  private final SessionContext session;
  private final ResultSink results;
  private final BlockStatus status;
  private final Characteristics characteristics;
  private final KvTransaction kv;
  private final TransactionSchema schema;
  private final PublisherWork remote;

  /// The jobs that the open transaction has created.
  private final List<Long> newJobs = new ArrayList<>();

  /// The jobs whose subscription the open transaction has disabled, dropped or given another job.
  private final List<Long> oldJobs = new ArrayList<>();

  private boolean hasChanges;

  SessionSubscriptions(
      SubscriptionServices services,
      SessionContext session,
      ResultSink results,
      BlockStatus status,
      Characteristics characteristics,
      KvTransaction kv,
      TransactionSchema schema,
      PublisherWork remote) {
    this.services = services;
    this.session = session;
    this.results = results;
    this.status = status;
    this.characteristics = characteristics;
    this.kv = kv;
    this.schema = schema;
    this.remote = remote;
    status.onEnd(this::transactionEnded);
  }

  private void transactionEnded(boolean committed) {
    if (hasChanges) {
      if (committed) {
        newJobs.forEach(services.jobs()::adopt);
        oldJobs.forEach(this::cancelIfPaused);
      }
      newJobs.clear();
      oldJobs.clear();
      hasChanges = false;
    }
  }

  /// A running job ends by itself. If this fails, the cluster cancels the paused one a bit later.
  private void cancelIfPaused(long id) {
    try {
      if (services.jobs().find(id).filter(it -> it.status() == JobStatus.PAUSED).isPresent()
          && !Each.any(services.read(SubscriptionStore::all), it -> it.jobId() == id)) {
        services.jobs().cancel(id);
      }
    } catch (RuntimeException e) {
      LOG.debug("the job of a subscription was not cancelled: id={}", id, e);
    }
  }

  private SubscriptionStore store() {
    return new SubscriptionStore(kv.open());
  }

  @Override
  public List<SubscriptionStatus> shown() {
    long now = services.nowMicros();
    CatalogSnapshot catalog = services.catalog().latest();
    return hasChanges
        ? store().shown(now, catalog)
        : services.read(store -> store.shown(now, catalog));
  }

  @Override
  public List<Long> run(SubscriptionChange change, @Nullable String newOwner, DdlContext context) {
    if (characteristics.isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute " + change.tag() + " in a read-only transaction");
    }
    boolean alone = !status.inBlock() && schema.isUntouched();
    kv.open().statements().begin();
    hasChanges = true;
    status.markDefinitionChange();
    Subscription found = store().lock(session.databaseId(), change.name());
    List<Long> left = new ArrayList<>(tableIds(found));
    if (change instanceof SubscriptionChange.Create create) {
      create(create, found, alone, context);
    } else if (found != null && newOwner != null) {
      store().put(ownedBy(newOwner, found, context));
    } else if (found != null) {
      alter(change, found, alone, context);
    } else if (change instanceof SubscriptionChange.Drop drop && drop.ifExists()) {
      results.notice(
          "NOTICE", "00000", "subscription \"" + change.name() + "\" does not exist, skipping");
    } else {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "subscription \"" + change.name() + "\" does not exist");
    }
    if (!left.isEmpty()) {
      // Only a later statement sees what this one has written.
      kv.open().statements().begin();
      left.removeAll(Set.copyOf(tableIds(found)));
    }
    return left;
  }

  private List<Long> tableIds(@Nullable Subscription subscription) {
    return subscription == null
        ? List.of()
        : Each.map(store().tables(subscription.id()), SubscribedTable::id);
  }

  private void create(
      SubscriptionChange.Create create,
      @Nullable Subscription found,
      boolean alone,
      DdlContext context) {
    SubscriptionOptions given =
        new SubscriptionOptions(create.options(), SubscriptionOptions.OF_CREATE);
    SubscriptionStatus.Options options = given.over(defaults(create.name(), context));
    given.requireConsistent(options.slot() != null);
    boolean connects = given.flag("connect", true);
    boolean createsSlot = given.flag("create_slot", connects);
    if (createsSlot) {
      requireAlone(alone, "CREATE SUBSCRIPTION ... WITH (create_slot = true)");
    }
    requireFree(create.name(), found);
    Subscription subscription =
        new Subscription(
            services.catalog().newId(),
            session.databaseId(),
            create.name(),
            Owner.named(session.user().current()).byId(context.catalog()),
            ConnectionInfo.parse(create.connection().text()),
            distinct(create.publications()),
            options,
            0,
            0,
            null,
            1);
    given.noteIgnored(results);
    store().put(given.flag("enabled", connects) ? withNewJob(subscription, context) : subscription);
    if (!connects) {
      results.notice(
          "WARNING",
          "01000",
          "tables were not subscribed, you will have to run ALTER SUBSCRIPTION ... REFRESH"
              + " PUBLICATION to subscribe the tables");
      return;
    }
    try (Publisher publisher = remote.connect(subscription, context.catalog())) {
      remote.check(publisher, subscription.publications());
      publisher.requireOrigins(options.additions().localOnly());
      boolean awaitsCopy =
          remote.refresh(
              publisher, subscription, given.flag("copy_data", true), store(), context.catalog());
      if (createsSlot) {
        remote.createSlot(
            publisher, requireNonNull(options.slot()), options.additions().failover());
      }
      if (awaitsCopy && options.slot() != null) {
        remote.fallBehind(publisher);
      }
    }
  }

  private static SubscriptionStatus.Options defaults(String name, DdlContext context) {
    boolean parallel = context.catalog().postgresVersion().showsParallelStreaming();
    return new SubscriptionStatus.Options(
        name,
        false,
        parallel,
        "off",
        false,
        new SubscriptionStatus.Additions(parallel, false, true, false));
  }

  private void alter(
      SubscriptionChange change, Subscription old, boolean alone, DdlContext context) {
    Subscription next =
        switch (change) {
          case SubscriptionChange.SetConnection it ->
              old.revised(draft -> draft.connection = ConnectionInfo.parse(it.connection().text()));
          case SubscriptionChange.EditPublications it -> withPublications(it, old, alone, context);
          case SubscriptionChange.Refresh it -> {
            var given = new SubscriptionOptions(it.options(), Set.of("copy_data"));
            yield refreshed(old, given, alone, "ALTER SUBSCRIPTION ... REFRESH", context);
          }
          case SubscriptionChange.SetEnabled it ->
              it.enabled() ? enabled(old, context) : old.revised(draft -> draft.jobId = 0);
          case SubscriptionChange.SetOptions it -> withOptions(it, old, alone, context);
          case SubscriptionChange.Skip it -> skipping(it, old);

          case SubscriptionChange.Rename it -> {
            requireFree(it.newName(), store().lock(old.databaseId(), it.newName()));
            store().releaseName(old);
            yield old.revised(draft -> draft.name = it.newName());
          }
          case SubscriptionChange.Comment it -> old.edited(draft -> draft.comment = it.text());
          case SubscriptionChange.Drop _ -> {
            drop(old, alone, context);
            yield null;
          }
          case SubscriptionChange.Create _, SubscriptionChange.SetOwner _ ->
              throw new AssertionError("handled before: " + change.tag());
        };
    if (old.isEnabled() && (next == null || next.jobId() != old.jobId())) {
      oldJobs.add(old.jobId());
    }
    if (next != null) {
      store().put(next);
    }
  }

  private void drop(Subscription old, boolean alone, DdlContext context) {
    String slot = old.options().slot();
    if (slot != null) {
      requireAlone(alone, "DROP SUBSCRIPTION");
      remote.dropSlot(old, slot, context.catalog());
    }
    store().remove(old, context.catalog());
  }

  /// A job that is paused or about to end is replaced, so the subscription runs in any case.
  private Subscription enabled(Subscription old, DdlContext context) {
    if (old.options().slot() == null) {
      throw notNow("cannot enable subscription that does not have a slot name");
    }
    boolean runs =
        old.isEnabled()
            && services
                .jobs()
                .find(old.jobId())
                .map(it -> it.status() == JobStatus.RUNNING)
                .orElse(newJobs.contains(old.jobId()));
    return runs ? old : withNewJob(old, context);
  }

  private Subscription withNewJob(Subscription old, DdlContext context) {
    Subscription next = old.revised(draft -> draft.jobId = services.catalog().newId());
    services.jobs().create(kv.open(), SubscriptionJob.definition(next, context.catalog()));
    newJobs.add(next.jobId());
    return next;
  }

  private Subscription withOptions(
      SubscriptionChange.SetOptions change, Subscription old, boolean alone, DdlContext context) {
    var given = new SubscriptionOptions(change.options(), SubscriptionOptions.OF_SET);
    SubscriptionStatus.Options options = given.over(old.options());
    if (options.slot() == null && old.isEnabled()) {
      throw notNow("cannot set slot_name = NONE for enabled subscription");
    }
    if (given.has("failover")) {
      String slot = old.options().slot();
      if (old.isEnabled() || slot == null) {
        throw notNow(
            "cannot set option \"failover\" for "
                + (old.isEnabled()
                    ? "enabled subscription"
                    : "a subscription that does not have a slot name"));
      }
      requireAlone(alone, "ALTER SUBSCRIPTION ... SET (failover)");
      try (Publisher publisher = remote.connect(old, context.catalog())) {
        publisher.setFailover(slot, options.additions().failover());
      }
    }
    given.noteIgnored(results);
    return old.revised(draft -> draft.options = options);
  }

  private Subscription skipping(SubscriptionChange.Skip skip, Subscription old) {
    long lsn = new SubscriptionOptions(skip.options(), Set.of("lsn")).lsn();
    long applied = store().origin(old.id()).lsn();
    if (lsn != 0 && Long.compareUnsigned(lsn, applied) < 0) {
      throw SqlException.invalidParameter(
          "skip WAL location (LSN %s) must be greater than origin LSN %s"
              .formatted(Lsns.format(lsn), Lsns.format(applied)));
    }
    return old.revised(draft -> draft.skipLsn = lsn);
  }

  private Subscription withPublications(
      SubscriptionChange.EditPublications change,
      Subscription old,
      boolean alone,
      DdlContext context) {
    var given = new SubscriptionOptions(change.options(), Set.of("refresh", "copy_data"));
    List<String> names = new ArrayList<>(old.publications());
    if (change.edit() == SubscriptionChange.Edit.SET) {
      names.clear();
    }
    boolean drops = change.edit() == SubscriptionChange.Edit.DROP;
    for (String name : distinct(change.publications())) {
      if (drops != names.contains(name)) {
        throw new SqlException(
            drops ? SqlState.INVALID_OBJECT_DEFINITION : SqlState.DUPLICATE_OBJECT,
            "publication \"%s\" is %s in subscription \"%s\""
                .formatted(name, drops ? "not" : "already", old.name()));
      }
      var _ = drops ? names.remove(name) : names.add(name);
    }
    if (names.isEmpty()) {
      throw new SqlException(
          SqlState.INVALID_OBJECT_DEFINITION,
          "cannot drop all the publications from a subscription");
    }
    Subscription next = old.revised(draft -> draft.publications = names);
    return given.flag("refresh", true)
        ? refreshed(next, given, alone, "ALTER SUBSCRIPTION with refresh", context)
        : next;
  }

  private Subscription refreshed(
      Subscription old, SubscriptionOptions given, boolean alone, String what, DdlContext context) {
    boolean copies = given.flag("copy_data", true);
    if (!old.isEnabled()) {
      throw notNow(what + " is not allowed for disabled subscriptions");
    }
    requireAlone(alone, what);
    try (Publisher publisher = remote.connect(old, context.catalog())) {
      remote.check(publisher, old.publications());
      if (remote.refresh(publisher, old, copies, store(), context.catalog())) {
        remote.fallBehind(publisher);
      }
    }
    return old.revised(_ -> {});
  }

  private static Subscription ownedBy(String role, Subscription old, DdlContext context) {
    RoleDescriptor owner = context.role(role);
    if (!owner.superuser()) {
      throw new SqlException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied to change owner of subscription \"" + old.name() + "\"",
          null,
          "The owner of a subscription must be a superuser.");
    }
    return old.revised(draft -> draft.owner = Owner.ofRole(owner.id()));
  }

  @Override
  public void reassign(List<String> roles, String newOwner, DdlContext context) {
    for (Subscription seen : store().all()) {
      if (seen.databaseId() == session.databaseId()
          && roles.contains(seen.owner().name(context.catalog()))) {
        if (!context.rights().isUnrestricted()) {
          throw new SqlException(
              SqlState.INSUFFICIENT_PRIVILEGE, "must be superuser to alter subscriptions");
        }
        hasChanges = true;
        status.markDefinitionChange();
        Subscription old = store().lock(seen.databaseId(), seen.name());
        if (old != null) {
          store().put(ownedBy(newOwner, old, context));
        }
      }
    }
  }

  @Override
  public void requireKept(CatalogSnapshot before, CatalogSnapshot after) {
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.after() == null && change.before() instanceof DatabaseDescriptor database) {
        int count = Each.filter(store().all(), it -> it.databaseId() == database.id()).size();
        if (count > 0) {
          throw new SqlException(
              SqlState.OBJECT_IN_USE,
              "database \""
                  + database.name()
                  + "\" is being used by logical replication subscription",
              count == 1 ? "There is 1 subscription." : "There are " + count + " subscriptions.",
              null);
        }
        store().removeFormerTables(database.id());
      } else if (change.after() == null && change.before() instanceof RoleDescriptor role) {
        for (Subscription owned : Each.filter(store().all(), it -> it.owner().is(role))) {
          throw new SqlException(
              SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
              "role \"" + role.name() + "\" cannot be dropped because some objects depend on it",
              "owner of subscription " + owned.name(),
              null);
        }
      }
    }
  }

  private static List<String> distinct(List<String> publications) {
    Set<String> seen = new HashSet<>();
    for (String name : publications) {
      if (!seen.add(name)) {
        throw new SqlException(
            SqlState.DUPLICATE_OBJECT, "publication name \"" + name + "\" used more than once");
      }
    }
    return publications;
  }

  private static void requireFree(String name, @Nullable Subscription found) {
    if (found != null) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT, "subscription \"" + name + "\" already exists");
    }
  }

  /// A rollback could not undo what the statement does on the publisher.
  private void requireAlone(boolean alone, String what) {
    if (!alone) {
      throw new SqlException(
          SqlState.ACTIVE_SQL_TRANSACTION,
          what
              + (status.isNested()
                  ? " cannot be executed from a function"
                  : " cannot run inside a transaction block"));
    }
  }

  private static SqlException notNow(String message) {
    return new SqlException(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, message);
  }
}
