package io.massifdb.sqlengine.execution.plan;

import io.massifdb.catalog.CatalogDependencies;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.execution.context.PartitionAccess;
import io.massifdb.execution.flow.Flows;
import io.massifdb.execution.operator.KnownValues;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.seam.Clock;
import io.massifdb.kvapi.settings.ClusterSettings;
import io.massifdb.planner.peek.RunValues;
import io.massifdb.planner.plan.OlderNodes;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.planner.settings.Technique;
import io.massifdb.sqlengine.state.plancache.KeptPlan;
import io.massifdb.sqlengine.state.plancache.PlanCache;
import io.massifdb.sqlengine.state.plancache.PlanSource;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.plancache.RecordedVariables;
import io.massifdb.sqlengine.state.plancache.StatementPlanner;
import io.massifdb.sqlengine.state.plancache.Viewer;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.KvTransaction;
import io.massifdb.sqlengine.transaction.TransactionLocks;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.context.PastMoments;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.fingerprint.Fingerprint;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqllocks.lock.LockMode;
import io.massifdb.sqllocks.lock.LockName;
import io.massifdb.sqllocks.lock.LockRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Plans statements for one session, under its transaction's catalog, its search path and its
/// settings, using the node's [PlanCache]. It also takes each plan's locks, and plans again if the
/// catalog changed in the meantime.
///
/// A method that takes the values of a run may return a plan that is valid only for those values.
/// All other methods return generic plans.
public final class SessionPlans {
  private static final String FORCE_GENERIC = "force_generic_plan";
  private static final String FORCE_CUSTOM = "force_custom_plan";

  private final SessionContext session;
  private final StatementPlanner statementPlanner;
  private final PlanCache planCache;
  private final Flows flows;
  private final ClusterSettings clusterSettings;
  private final Clock clock;
  private final KvTransaction kv;
  private final CatalogView catalogView;
  private final TransactionLocks locks;
  private final Function<List<@Nullable Object>, EvaluationContext> evaluations;
  private PlannerSettings limits = PlannerSettings.DEFAULT;
  private long limitsVersion = -1;
  private Variables variables = Variables.NONE;
  private boolean takesLocks = true;
  private PastMoments past = PastMoments.NONE;

  /// Set while the planner runs, and kept if it fails.
  private @Nullable Planning unfinished;

  /// @param lookups the catalog objects that the planner has looked up
  /// @param planner plans the statement under a catalog, and records its lookups
  private record Planning(
      CatalogDependencies lookups,
      BiFunction<CatalogSnapshot, CatalogDependencies, PlannedStatement> planner) {
    boolean failsAlike(CatalogSnapshot other, SqlException error) {
      try {
        var _ = planner.apply(other, new CatalogDependencies());
        return false;
      } catch (SqlException e) {
        return Objects.equals(e.getMessage(), error.getMessage());
      }
    }
  }

  public SessionPlans(
      SessionContext session,
      StatementPlanner statementPlanner,
      PlanCache planCache,
      Flows flows,
      ClusterSettings clusterSettings,
      Clock clock,
      KvTransaction kv,
      CatalogView catalogView,
      TransactionLocks locks,
      Function<List<@Nullable Object>, EvaluationContext> evaluations) {
    this.evaluations = evaluations;
    this.session = session;
    this.statementPlanner = statementPlanner;
    this.planCache = planCache;
    this.flows = flows;
    this.clusterSettings = clusterSettings;
    this.clock = clock;
    this.kv = kv;
    this.catalogView = catalogView;
    this.locks = locks;
  }

  /// Sets what resolves AS OF SYSTEM TIME behind a table, which is created after this object.
  public void resolvePastBy(PastMoments moments) {
    past = moments;
  }

  /// Runs the work of a read of the past, which may interrupt the planning of another statement and
  /// does not see its variables.
  public <T extends @Nullable Object> T aside(Supplier<T> work) {
    Planning interrupted = unfinished;
    try {
      return withVariables(Variables.NONE, work);
    } finally {
      unfinished = interrupted;
    }
  }

  /// @param given the parameter types; null where the type is to be inferred
  public PlannedStatement of(ParsedStatement parsed, List<@Nullable SqlType> given) {
    return locked(() -> generic(parsed, key(parsed.sql(), given)));
  }

  private PlannedStatement generic(ParsedStatement parsed, PlanCache.Key key) {
    CatalogSnapshot catalog = catalogView.catalog();
    return cached(key, catalog, () -> plan(parsed, catalog, key, RunValues.NONE));
  }

  /// The generic plan for one run, which locks no partition that its values prune.
  public PlannedStatement generic(
      ParsedStatement parsed, List<@Nullable SqlType> given, List<@Nullable Object> values) {
    return locked(() -> pruned(generic(parsed, key(parsed.sql(), given)), values));
  }

  /// The plan for one run with these values, which locks no partition that they prune.
  public PlannedStatement forRun(
      ParsedStatement parsed, List<@Nullable SqlType> given, List<@Nullable Object> values) {
    return locked(() -> pruned(forValues(parsed, given, values), values));
  }

  /// Like `forRun`, for a cursor, which locks all partitions of its plan.
  public PlannedStatement forCursor(
      ParsedStatement parsed, List<@Nullable SqlType> given, List<@Nullable Object> values) {
    return locked(() -> forValues(parsed, given, values));
  }

  private PlannedStatement forValues(
      ParsedStatement parsed, List<@Nullable SqlType> given, List<@Nullable Object> values) {
    PlanCache.Key key = key(parsed.sql(), given);
    if (!sharesPlans()) {
      return plan(parsed, catalogView.catalog(), key, visibleValues(values));
    }
    PlannedStatement generic = generic(parsed, key);
    return generic.variants().varies()
        ? variant(generic, key, values, it -> plan(parsed, catalogView.catalog(), key, it))
        : generic;
  }

  /// Chooses among the plans of a statement as `plan_cache_mode` says.
  ///
  /// @param planner plans the statement for values
  private PlannedStatement variant(
      PlannedStatement generic,
      PlanCache.Key key,
      List<@Nullable Object> parameters,
      Function<RunValues, PlannedStatement> planner) {
    String mode = session.settings().get(SettingDefinition.PLAN_CACHE_MODE);
    if (mode.equals(FORCE_GENERIC)) {
      return generic;
    }
    RunValues values = RunValues.of(evaluations.apply(parameters));
    PlannedStatement chosen =
        mode.equals(FORCE_CUSTOM)
            ? planner.apply(values)
            : generic
                .variants()
                .choose(
                    generic,
                    catalogView.catalog(),
                    values,
                    () -> planner.apply(values),
                    () -> planCache.reweigh(key.of(generic)));
    // A read-only transaction must refuse FOR UPDATE even if the values leave no row to lock.
    return chosen.readOnly() == generic.readOnly() ? chosen : generic;
  }

  /// Returns the parameter values that the planner may look at.
  public RunValues visibleValues(List<@Nullable Object> parameters) {
    return session.settings().get(SettingDefinition.PLAN_CACHE_MODE).equals(FORCE_GENERIC)
        ? RunValues.NONE
        : RunValues.of(evaluations.apply(parameters));
  }

  private PlannedStatement pruned(PlannedStatement plan, List<@Nullable Object> values) {
    return plan.locks().hasPartitions()
        ? plan.with(plan.locks().pruned(() -> KnownValues.expected(evaluations.apply(values))))
        : plan;
  }

  /// Returns a plan that only gives the statement's types. It must not run, since its partitions
  /// are not locked.
  public PlannedStatement toPrepare(ParsedStatement parsed, List<@Nullable SqlType> given) {
    return locked(() -> {
      PlannedStatement plan = generic(parsed, key(parsed.sql(), given));
      return plan.with(plan.locks().withoutLeaves());
    });
  }

  /// Returns a plan that only gives the columns of a query that is being stored. It must not run,
  /// since it may read materialized views that have no rows yet, as the views in a dump do.
  public PlannedStatement toDefine(ParsedStatement parsed, List<@Nullable SqlType> given) {
    return locked(() -> {
      PlanCache.Key key = key(parsed.sql(), given);
      try {
        return generic(parsed, key);
      } catch (SqlException e) {
        if (!e.state().equals(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE)) {
          throw e;
        }
        return plan(parsed, asIfPopulated(catalogView.catalog()), key, RunValues.NONE);
      }
    });
  }

  private static CatalogSnapshot asIfPopulated(CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor view && !view.properties().populated()) {
        result = result.with(view.withProperties(view.properties().withPopulated(true)));
      }
    }
    return result;
  }

  /// Plans a statement that runs once. Error positions refer to the client's whole text.
  public PlannedStatement once(ParsedStatement parsed) {
    return locked(() -> {
      CatalogSnapshot catalog = catalogView.catalog();
      PlanCache.Key key = key(parsed.sql(), List.of());
      // Without parameters a plan relies on no fact, so it may serve as the generic one although
      // its estimates know this session's settings. That saves a second planning.
      PlannedStatement first =
          cached(
              key, catalog, () -> planTree(parsed, key, catalog, null, visibleValues(List.of())));
      return first.variants().varies()
          ? variant(first, key, List.of(), it -> planTree(parsed, key, catalog, null, it))
          : first;
    });
  }

  /// Plans from the statement's tree. The text is only the cache key and need not be SQL.
  public PlannedStatement ofTree(ParsedStatement parsed, List<@Nullable SqlType> given) {
    return locked(() -> {
      CatalogSnapshot catalog = catalogView.catalog();
      PlanCache.Key key = key(parsed.sql(), given);
      return cached(key, catalog, () -> planTree(parsed, key, catalog));
    });
  }

  /// Plans until the catalog is the same before and after taking the locks.
  public PlannedStatement locked(Supplier<PlannedStatement> planner) {
    while (true) {
      PlannedStatement plan;
      try {
        unfinished = null;
        plan = planner.get();
      } catch (SqlException e) {
        if (isOutdated(e)) {
          continue;
        }
        throw e;
      }
      if (!takesLocks || locks.admit(plan)) {
        return plan;
      }
    }
  }

  /// Locks the tables that a failed planning looked up, and returns whether to plan again. A
  /// running migration may be adding the missing column, and a newer catalog may have the missing
  /// table.
  private boolean isOutdated(SqlException error) {
    Planning failed = unfinished;
    if (!takesLocks || failed == null || !error.state().code().matches("(42|22|3F)...")) {
      return false;
    }
    List<LockRequest> tables =
        Each.map(failed.lookups.tables(), id -> LockName.object(id).in(LockMode.ACCESS_SHARE));
    return catalogView.moveToFind(newer -> failed.failsAlike(newer, error))
        || !locks.admit(tables, true);
  }

  /// Runs work without taking locks, for plans that are only inspected or that run later.
  public <T extends @Nullable Object> T withoutLocks(Supplier<T> work) {
    boolean before = takesLocks;
    takesLocks = false;
    try {
      return work.get();
    } finally {
      takesLocks = before;
    }
  }

  private PlannedStatement cached(
      PlanCache.Key key, CatalogSnapshot catalog, Supplier<PlannedStatement> planner) {
    return sharesPlans() ? planCache.get(key, catalog, planner) : planner.get();
  }

  private boolean sharesPlans() {
    return (kv.readsPast() || !catalogView.hasOwnSchemaChanges())
        && variables.equals(Variables.NONE);
  }

  /// Plans a prepared statement, whose result columns must be those of its preparation.
  public PlannedStatement of(PreparedStatement statement, ParsedStatement parsed) {
    PlannedStatement plan = locked(() -> generic(parsed, key(parsed.sql(), statement.given())));
    statement.requireSameResult(plan.columns());
    return plan;
  }

  /// Plans an internal statement with parameters of these types.
  public PlannedStatement of(String sql, List<@Nullable SqlType> types) {
    return of(
        new ParsedStatement(SqlParser.parseOne(sql).statement(), sql, 0, types.size(), List.of()),
        types);
  }

  /// Plans an internal statement that reads the given rows, for one run with these values. The plan
  /// locks no partition that they prune, and is not cached.
  public PlannedStatement over(
      StoredRows rows, String sql, List<@Nullable SqlType> types, List<@Nullable Object> values) {
    return locked(() ->
        pruned(
            planTree(
                SqlParser.parseOne(StoredText.resolved(sql)),
                key(sql, types, Viewer.SERVER),
                catalogView.catalog(),
                rows,
                RunValues.NONE),
            values));
  }

  /// Plans an internal statement that finds a table's rows by the given ones, under a catalog that
  /// need not be the transaction's. It ignores statistics, which may be from a time when the table
  /// was empty, so the plan looks each row up however the table grows. The plan is not cached.
  public PlannedStatement lookingUp(StoredRows rows, String sql, CatalogSnapshot catalog) {
    return lookingUp(rows, sql, catalog, null);
  }

  /// @param user the user whose policies apply; null for none
  public PlannedStatement lookingUp(
      StoredRows rows, String sql, CatalogSnapshot catalog, @Nullable Rights user) {
    return statementPlanner
        .withoutStatistics()
        .plan(
            SqlParser.parseOne(StoredText.resolved(sql)),
            catalog,
            session.databaseId(),
            session.searchPath().all(),
            List.of(),
            PlannerSettings.DEFAULT,
            user,
            rows,
            Variables.NONE,
            new CatalogDependencies(),
            RunValues.NONE,
            PastMoments.NONE);
  }

  /// Plans under a catalog that need not be the transaction's. The plan is not cached.
  public PlannedStatement under(CatalogSnapshot catalog, String sql) {
    return under(catalog, sql, List.of());
  }

  public PlannedStatement under(
      CatalogSnapshot catalog, String sql, List<@Nullable SqlType> types) {
    return plan(key(sql, types, Viewer.SERVER), catalog);
  }

  /// Plans, without caching, a statement that contains a user's query, to which that user's
  /// policies apply.
  public PlannedStatement under(
      CatalogSnapshot catalog, String sql, List<@Nullable SqlType> types, Rights user) {
    return plan(key(sql, types, Viewer.of(user)), catalog);
  }

  /// Plans an internal statement that enforces a constraint, and so must see all rows.
  public PlannedStatement withoutPolicies(String sql, List<@Nullable SqlType> types) {
    return locked(() -> unrestricted(sql, types));
  }

  /// Like `withoutPolicies`, for one run with these values, which locks no partition that they
  /// prune.
  public PlannedStatement withoutPolicies(
      String sql, List<@Nullable SqlType> types, List<@Nullable Object> values) {
    return locked(() -> pruned(unrestricted(sql, types), values));
  }

  private PlannedStatement unrestricted(String sql, List<@Nullable SqlType> types) {
    // As in a stored definition, no operator on the session's search path may replace a built-in
    // one.
    PlanCache.Key key = key(StoredText.resolved(sql), types, Viewer.SERVER);
    return cached(key, catalogView.catalog(), () -> plan(key, catalogView.catalog()));
  }

  /// Runs work whose statements may refer to these variables. Such plans are not shared.
  public <T extends @Nullable Object> T withVariables(Variables names, Supplier<T> work) {
    Variables before = variables;
    variables = names;
    try {
      return work.get();
    } finally {
      variables = before;
    }
  }

  /// Plans a statement of a routine, which keeps the plan while [#isCurrent] holds.
  public KeptPlan keep(ParsedStatement parsed, List<@Nullable SqlType> types, Variables names) {
    CatalogSnapshot catalog = catalogView.catalog();
    PlanCache.Key key = key(parsed.sql(), types);
    PlannedStatement plan =
        withVariables(names, () -> cached(key, catalog, () -> planTree(parsed, key, catalog)));
    return new KeptPlan(
        plan,
        key,
        session.user().current(),
        !catalogView.hasOwnSchemaChanges(),
        catalog,
        session.settings().version());
  }

  /// Returns the plan for one run of a routine's statement, which locks no partition that the
  /// values prune. The kept plan must be current.
  public PlannedStatement forRun(
      KeptPlan kept, ParsedStatement parsed, Variables names, List<@Nullable Object> values) {
    PlannedStatement generic = kept.plan();
    if (!generic.variants().varies()) {
      return pruned(generic, values);
    }
    Function<RunValues, PlannedStatement> planner =
        it ->
            withVariables(
                names,
                () ->
                    planTree(
                        parsed,
                        key(parsed.sql(), kept.key.parameterTypes()),
                        catalogView.catalog(),
                        null,
                        it));
    return pruned(variant(generic, kept.key, values, planner), values);
  }

  /// SECURITY DEFINER changes the role, and with it the policies, without changing a setting.
  public boolean isOfCurrentRole(KeptPlan kept) {
    return kept.role.equals(session.user().current());
  }

  /// Whether catalog, search path, role, settings and statistics still give that plan.
  public boolean isCurrent(KeptPlan kept) {
    if (!isOfCurrentRole(kept)
        || kept.plan().isForOneStatement()
        || !kept.plan().statistics().areCurrent()) {
      return false;
    }
    CatalogSnapshot catalog = catalogView.catalog();
    long settings = session.settings().version();
    if (catalog == kept.catalog && settings == kept.settingsVersion) {
      return true;
    }
    PlannedStatement valid =
        catalog == kept.catalog
            ? kept.plan()
            : kept.committed && !catalogView.hasOwnSchemaChanges() ? kept.plan().in(catalog) : null;
    if (valid == null
        || !kept.key
            .of(kept.plan())
            .equals(key(kept.key.sql(), kept.key.parameterTypes()).of(kept.plan()))) {
      return false;
    }
    kept.moveTo(valid, catalog);
    kept.settingsVersion = settings;
    return true;
  }

  /// Returns the shape's cached plan, or null. The plan holds no locks until it passes [#admitted].
  public @Nullable PlannedStatement ofShape(Fingerprint shape) {
    return planCache.ofShape(key(shape), catalogView.catalog());
  }

  /// Chooses the plan for one run and takes its locks. Null if the plan is outdated then.
  public @Nullable PlannedStatement admitted(
      Fingerprint shape, PlannedStatement known, List<@Nullable Object> values) {
    PlannedStatement chosen = known;
    if (known.variants().varies()) {
      PlanCache.Key key = key(shape);
      chosen = variant(known, key, values, it -> plan(shape, key, it));
    }
    PlannedStatement plan = pruned(chosen, values);
    return locks.admit(plan) ? plan : null;
  }

  /// @param plan the plan of the text from which the shape was taken
  public void learn(Fingerprint shape, PlannedStatement plan) {
    PlanCache.Key key = key(shape);
    planCache.learnShape(
        key,
        Each.map(shape.literals(), Fingerprint.Literal::text).hashCode(),
        plan,
        () -> plan(shape, key, RunValues.NONE));
  }

  private PlannedStatement plan(Fingerprint shape, PlanCache.Key key, RunValues values) {
    return planTree(SqlParser.parseOne(shape.sql()), key, catalogView.catalog(), null, values);
  }

  private PlanCache.Key key(Fingerprint shape) {
    return key(shape.text(), shape.types());
  }

  private PlanCache.Key key(String sql, List<@Nullable SqlType> given) {
    Viewer viewer = Viewer.of(session.user().rights());
    return key(sql, given, kv.readsPast() ? viewer.reading(catalogView.catalog()) : viewer);
  }

  private @Nullable Rights rightsOf(@Nullable Viewer viewer) {
    if (viewer == null || viewer.equals(Viewer.SERVER)) {
      return null;
    }
    Rights own = session.user().rights();
    return own.user().equals(viewer.role())
        ? own
        : Rights.of(own.catalog(), viewer.role(), viewer.unrestricted()).in(session.databaseId());
  }

  private PlanCache.Key key(String sql, List<@Nullable SqlType> given, Viewer viewer) {
    return new PlanCache.Key(
        sql, session.databaseId(), session.searchPath().all(), given, limits(), viewer);
  }

  /// Returns the type as the next statement will see it.
  public SqlType current(SqlType type) {
    return type.user() == null && !type.isArray()
        ? type
        : CatalogTypes.current(type, catalogView::upcoming);
  }

  public TableLayout indexedLayout(TableDescriptor table, CatalogSnapshot catalog) {
    return statementPlanner.indexedLayout(table, catalog);
  }

  private PlannerSettings limits() {
    SessionSettings settings = session.settings();
    int machines = flows.machines();
    if (limitsVersion != settings.version() || limits.machines() != machines) {
      limits = limitsOf(settings, machines);
      limitsVersion = settings.version();
    }
    return limits;
  }

  private static PlannerSettings limitsOf(SessionSettings settings, int machines) {
    Set<Technique> forbidden = EnumSet.noneOf(Technique.class);
    for (Technique technique : Technique.values()) {
      if (!settings.get(technique.setting()).equals("on")) {
        forbidden.add(technique);
      }
    }
    return new PlannerSettings(
        Integer.parseInt(settings.get("join_reorder_limit")),
        Integer.parseInt(settings.get("flow_min_rows")),
        Integer.parseInt(settings.get("shuffle_min_rows")),
        machines,
        forbidden);
  }

  private PlannedStatement plan(
      ParsedStatement parsed, CatalogSnapshot catalog, PlanCache.Key key, RunValues values) {
    try {
      return plan(key, catalog, values);
    } catch (SqlException e) {
      // Positions count from the beginning of the whole text that the client sent.
      throw e.position() > 0 ? e.withPosition(e.position() + parsed.offset()) : e;
    }
  }

  private PlannedStatement plan(PlanCache.Key key, CatalogSnapshot catalog) {
    return plan(key, catalog, RunValues.NONE);
  }

  private PlannedStatement plan(PlanCache.Key key, CatalogSnapshot catalog, RunValues values) {
    return planTree(SqlParser.parseOne(key.sql()), key, catalog, null, values);
  }

  private PlannedStatement planTree(
      ParsedStatement parsed, PlanCache.Key key, CatalogSnapshot catalog) {
    return planTree(parsed, key, catalog, null, RunValues.NONE);
  }

  private PlannedStatement planTree(
      ParsedStatement parsed,
      PlanCache.Key key,
      CatalogSnapshot catalog,
      @Nullable StoredRows given,
      RunValues values) {
    CatalogDependencies dependencies = new CatalogDependencies();
    Variables names =
        variables.equals(Variables.NONE) ? variables : new RecordedVariables(variables);
    long started = clock.monotonicNanos();
    BiFunction<CatalogSnapshot, CatalogDependencies, PlannedStatement> planner =
        (under, lookups) ->
            statementPlanner.plan(
                parsed,
                under,
                key.databaseId(),
                under.version() > catalog.version()
                    ? session.searchPath().in(under)
                    : key.searchPath(),
                key.parameterTypes(),
                key.settings(),
                rightsOf(key.viewer()),
                given,
                names,
                lookups,
                values,
                past);
    unfinished = new Planning(dependencies, planner);
    PlannedStatement plan =
        clusterSettings.isActive(FormatFeature.newest())
            ? planner.apply(catalog, dependencies)
            : OlderNodes.during(
                clusterSettings::isActive, () -> planner.apply(catalog, dependencies));
    unfinished = null;
    if (names instanceof RecordedVariables recorded) {
      recorded.endRecording();
    }
    long spent = clock.monotonicNanos() - started;
    session.statement().planned(spent);
    session.usage().planned(key.sql(), spent);
    // DDL plans under intermediate catalogs, under which it cannot plan again later.
    return plan.locks().hasPartitions()
            && !catalogView.isInDdl()
            && catalog == catalogView.catalog()
        ? plan.with(plan.locks().routingLate(new PlanSource(parsed, key, catalog, given, names)))
        : plan;
  }

  PlannedStatement again(PlanSource source) {
    return withVariables(
        source.variables(),
        () ->
            planTree(
                source.parsed(),
                source.key(),
                catalogView.catalog(),
                source.given(),
                RunValues.NONE));
  }

  public PartitionAccess partitionsOf(PlannedStatement plan) {
    return plan.locks().hasPartitions() || !plan.readOnly()
        ? new LatePartitionLocks(plan, this, kv, catalogView, locks)
        : PartitionAccess.LOCKED;
  }
}
