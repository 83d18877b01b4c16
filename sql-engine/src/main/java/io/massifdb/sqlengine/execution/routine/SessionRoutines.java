package io.massifdb.sqlengine.execution.routine;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.DefaultSetting;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.execution.spill.RowSpool;
import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function.CallSite;
import io.massifdb.expression.call.RoutinePort;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.UserCasts;
import io.massifdb.expression.registry.Polymorphism;
import io.massifdb.expression.type.CollationDerivation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Accumulator;
import io.massifdb.sqlengine.state.settings.SessionSettings;
import io.massifdb.sqlengine.state.settings.SettingDefinition;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The entry point for all routine calls of a session. It handles privileges, STRICT, SECURITY
/// DEFINER, SET clauses and the recursion limit, and caches the compiled bodies. Confined to the
/// session's thread.
public final class SessionRoutines implements RoutinePort {
  private static final int DEPTH_MAX = 200;
  private static final int COMPILED_MAX = 1_000;

  private final SessionContext session;
  private final CatalogView catalogView;
  private final Map<String, Language> languages = new HashMap<>();
  private final Map<Key, Compiled> compiled = new HashMap<>();
  private java.util.function.@Nullable Function<List<SqlType>, RowSpool> spools;
  private @Nullable Queries queries;
  private int depth;

  /// A trigger's function has no call site, and so no types.
  private record Key(long id, List<SqlType> arguments, @Nullable SqlType result) {}

  /// @param catalog the catalog under which the routine was last found current
  /// @param rights the rights with which EXECUTE was last checked
  private record Compiled(
      RoutineInstance instance, CompiledRoutine body, CatalogSnapshot catalog, Rights rights) {
    RoutineDescriptor routine() {
      return instance.routine();
    }
  }

  /// Runs a read-only query for a built-in function, and hands over each row with its types.
  public interface Queries {
    void run(String sql, BiConsumer<List<SqlType>, @Nullable Object[]> rows);
  }

  public SessionRoutines(SessionContext session, CatalogView catalogView) {
    this.session = session;
    this.catalogView = catalogView;
  }

  /// Sets the factory of spools for large sets. Its executor is created after this object.
  public void spoolBy(java.util.function.Function<List<SqlType>, RowSpool> maker) {
    spools = maker;
  }

  /// Sets the runner for the queries of built-in functions, which is created after this object.
  public void queryBy(Queries runner) {
    queries = runner;
  }

  @Override
  public void query(String sql, BiConsumer<List<SqlType>, @Nullable Object[]> rows) {
    Objects.requireNonNull(queries).run(sql, rows);
  }

  public void register(String name, Language language) {
    languages.put(name, language);
  }

  @Override
  public @Nullable Object call(long id, @Nullable Object[] arguments, CallSite site) {
    Compiled found = find(new Key(id, site.arguments(), site.result()));
    return found.routine().options().strict() && Arrays.asList(arguments).contains(null)
        ? null
        : this.<@Nullable Object>within(found.routine(), () -> found.body().call(arguments));
  }

  @Override
  public Iterator<? extends @Nullable Object> rows(
      long id, @Nullable Object[] arguments, CallSite site) {
    Compiled found = find(new Key(id, site.arguments(), site.result()));
    SqlType type = found.instance().result();
    SetResult rows = new SetResult(type, () -> Objects.requireNonNull(spools).apply(List.of(type)));
    try {
      return within(
          found.routine(),
          () -> {
            found.body().rows(arguments, rows::add);
            return rows.finished();
          });
    } catch (RuntimeException e) {
      rows.close();
      throw e;
    }
  }

  @Override
  public Accumulator accumulator(long id, CallSite site) {
    return new UserAccumulator(routine(id), site, this);
  }

  @Override
  public @Nullable Object assigned(
      @Nullable Object value,
      SqlType from,
      SqlType to,
      EvaluationContext context,
      Supplier<@Nullable Object> otherwise) {
    UserCasts.UserCast cast =
        catalogView
            .catalog()
            .database(session.databaseId())
            .map(it -> it.casts().find(from, to))
            .orElse(null);
    if (cast == null || cast.functionId() == 0 || cast.context() == Casts.Context.EXPLICIT) {
      return otherwise.get();
    }
    RoutineDescriptor function = routine(cast.functionId());
    @Nullable Object[] arguments = {value, (long) to.typmod(), false};
    Object result =
        call(
            function.id(),
            Arrays.copyOf(arguments, function.inputs().size()),
            new CallSite(context, function.inputTypes(), function.result()));
    return Casts.cast(result, function.result(), to, false, context);
  }

  /// Runs a trigger's function. EXECUTE was checked when the trigger was made.
  public <T extends @Nullable Object> T enter(
      long id, java.util.function.Function<CompiledRoutine, T> work) {
    Compiled found = find(new Key(id, List.of(), null));
    return within(found.routine(), () -> work.apply(found.body()));
  }

  /// Returns the routine with the current versions of its types.
  RoutineDescriptor routine(long id) {
    CatalogSnapshot catalog = catalogView.catalog();
    return CatalogRoutines.current(
        catalog
            .routine(id)
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_FUNCTION, "function with OID " + id + " does not exist")),
        catalog);
  }

  @SuppressWarnings("ReferenceEquality") // compares snapshot and rights by identity
  private Compiled find(Key key) {
    CatalogSnapshot catalog = catalogView.catalog();
    Rights rights = session.user().rights();
    Compiled known = compiled.get(key);
    if (known != null && known.catalog() == catalog && known.rights() == rights) {
      return known;
    }
    RoutineDescriptor routine = routine(key.id());
    SqlType result = key.result();
    if (result != null && !rights.may("execute", routine)) {
      throw Rights.denied(routine.kindName(), routine.name());
    }
    RoutineInstance instance =
        result == null ? RoutineInstance.of(routine) : instance(routine, key.arguments(), result);
    CompiledRoutine body =
        known != null && known.instance().equals(instance)
            ? known.body()
            : language(routine).compile(instance);
    if (compiled.size() >= COMPILED_MAX) {
      compiled.clear();
    }
    Compiled made = new Compiled(instance, body, catalog, rights);
    compiled.put(key, made);
    return made;
  }

  private static RoutineInstance instance(
      RoutineDescriptor routine, List<SqlType> arguments, SqlType result) {
    List<SqlType> types = new ArrayList<>();
    Collation collation = CollationDerivation.of(arguments, false);
    int input = 0;
    for (RoutineParameter parameter : routine.parameters()) {
      SqlType given = parameter.mode().isInput() ? arguments.get(input++) : null;
      types.add(
          given != null && parameter.type().equals(SqlType.RECORD)
              ? given
              : CollationDerivation.inherited(
                  collation,
                  Polymorphism.instantiated(parameter.type(), routine.inputTypes(), arguments)));
    }
    // A stored call has the result type as it was when stored, so prefer the declared one.
    boolean declared =
        routine.result().user() != null
            && routine.outputs().size() < 2
            && routine.kind() != RoutineDescriptor.Kind.PROCEDURE;
    return new RoutineInstance(routine, types, declared ? routine.result() : result);
  }

  private Language language(RoutineDescriptor routine) {
    Language language = languages.get(routine.body().language());
    if (language == null) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "language \"" + routine.body().language() + "\" is not supported");
    }
    return language;
  }

  private <T extends @Nullable Object> T within(RoutineDescriptor routine, Supplier<T> work) {
    if (depth >= DEPTH_MAX) {
      throw Limits.tooDeep();
    }
    if (session.user().isUnasked()) {
      session.user().foreignCode().requireOwn(routine);
    }
    List<DefaultSetting> settings = settings(routine);
    Supplier<T> set = settings.isEmpty() ? work : () -> session.settings().during(settings, work);
    depth++;
    try {
      return routine.options().securityDefiner()
          ? session.user().as(session.user().rights().governing(routine).owner(), set)
          : set.get();
    } catch (StackOverflowError _) {
      throw Limits.tooDeep();
    } finally {
      depth--;
    }
  }

  private static List<DefaultSetting> settings(RoutineDescriptor routine) {
    List<DefaultSetting> settings = routine.options().settings();
    return routine.body().keepsSearchPath()
        ? DefaultSetting.with(
            settings,
            0,
            "search_path",

            // The caller's temporary tables must not stand in for those of the definition.
            SessionSettings.joined(
                "search_path",
                Stream.concat(
                        routine.body().searchPath().stream(), Stream.of(CatalogNames.TEMPORARY))
                    .toList()))
        : settings;
  }

  /// Refuses the call if a name in the body may now mean another table or function. A standard body
  /// that is stored as written does not keep its objects.
  public void requireOwnObjects(RoutineDescriptor routine, List<ParsedStatement> statements) {
    CatalogSnapshot catalog = catalogView.catalog();
    RoutineDescriptor hidden = SqlBodies.hiddenRoutine(routine, statements, catalog);
    if (hidden != null) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "%s calls %s, whose name a built-in function now has too"
              .formatted(routine.signature(), hidden.signature()),
          null,
          "Define the routine again with CREATE OR REPLACE, and give the call a schema.");
    }
    Relation other =
        SqlBodies.replacedTable(
            routine, SqlBodies.tableNames(statements), catalog, session.searchPath().all());
    if (other != null) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "\"%s\" is not the relation that %s was created with"
              .formatted(other.name(), routine.signature()),
          null,
          "Define the routine again with CREATE OR REPLACE.");
    }
  }

  /// Checks a SET clause.
  ///
  /// @param values none for FROM CURRENT
  public DefaultSetting setting(String name, List<String> values) {
    if (SettingDefinition.namesUser(name)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "SET " + name + " in the definition of a routine is not supported",
          null,
          "Use SECURITY DEFINER.");
    }
    return session.settings().checked(name, values);
  }

  /// Checks the bodies of the routines that a statement has just defined. Returns the catalog with
  /// the dependencies of standard bodies added.
  public CatalogSnapshot validated(CatalogSnapshot before, CatalogSnapshot after) {
    CatalogSnapshot result = after;
    for (DescriptorChange change : after.changesSince(before)) {
      if (change.after() instanceof RoutineDescriptor routine
          && (routine.body().keepsSearchPath()
              || session.settings().get("check_function_bodies").equals("on"))) {
        Language language = language(routine);
        RoutineBody body =
            session.settings().during(settings(routine), () -> checked(routine, language));
        result = result.with(routine.withBody(body));
      }
    }
    return result;
  }

  private static RoutineBody checked(RoutineDescriptor routine, Language language) {
    language.validate(routine);
    return routine.body().keepsSearchPath()
        ? routine.body().withReferences(language.references(routine))
        : routine.body();
  }
}
