package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.plpgsql.Command;
import io.massifdb.sqlfrontend.plpgsql.Headings;
import io.massifdb.sqlfrontend.plpgsql.PlParser;
import io.massifdb.sqlfrontend.plpgsql.Program;
import io.massifdb.sqlfrontend.plpgsql.Sql;
import io.massifdb.sqlfrontend.plpgsql.Variable;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.systemcatalog.dependency.ReachedCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Tells the planner which effects the routines of one statement can have. VOLATILE is the default,
/// so many volatile functions only compute a value or fill a column of NEW. If the body proves
/// that, the statement can keep writing in batches. Anything that this class does not recognize is
/// assumed to read tables.
public final class RoutineEffects implements LongFunction<Effect> {
  private final CatalogSnapshot catalog;
  private final long databaseId;
  private final List<String> searchPath;
  private final Map<Long, Effect> known = new HashMap<>();

  /// @param catalog records what is looked up, so that a new body makes the plan stale
  public RoutineEffects(CatalogSnapshot catalog, long databaseId, List<String> searchPath) {
    this.catalog = catalog;
    this.databaseId = databaseId;
    this.searchPath = searchPath;
  }

  @Override
  public Effect apply(long id) {
    return known.computeIfAbsent(
        id, _ -> catalog.routine(id).map(this::ofRoutine).orElse(Effect.TABLES));
  }

  /// A routine that is declared STABLE or IMMUTABLE may still call volatile ones.
  private Effect ofRoutine(RoutineDescriptor routine) {
    if (routine.options().volatility() == RoutineOptions.Volatility.VOLATILE) {
      return ownEffect(routine);
    }
    ReachedCode code = ReachedCode.of(routine, catalog, searchPath);
    Effect inner =
        strongest(code.routines(), this::ownEffect)
            .and(strongest(List.copyOf(code.builtIns()), it -> it.effect()));
    // The planner does not learn which sequences a body uses.
    return code.isDynamic() ? Effect.TABLES : inner == Effect.DRAWS ? Effect.SESSION : inner;
  }

  private Effect ownEffect(RoutineDescriptor routine) {
    return switch (routine.options().volatility()) {
      case IMMUTABLE -> Effect.NONE;
      case STABLE -> Effect.OBSERVES;
      case VOLATILE ->
          routine.body().language().equals("plpgsql")
                  && routine.options().settings().isEmpty()
                  && !RoutineFunctions.areCalledBy(routine.result())
              ? ofBody(routine)
              : Effect.TABLES;
    };
  }

  private Effect ofBody(RoutineDescriptor routine) {
    try {
      Program program =
          PlParser.parse(
              routine.body().source(), Headings.of(routine), Variables.Precedence.NEITHER, false);
      Effect effect = of(program.body()).and(Effect.COMPUTES);
      // The planner does not learn which sequences the body uses.
      return effect == Effect.DRAWS ? Effect.SESSION : effect;
    } catch (SqlException _) {
      return Effect.TABLES; // The call reports the error, if a row reaches it.
    }
  }

  private Effect of(Command command) {
    return switch (command) {
      case Command.Block block when block.handlers().isEmpty() ->
          strongest(block.variables(), this::ofVariable).and(ofLines(block.body()));
      case Command.Assign assign -> ofSql(assign.element()).and(ofSql(assign.value()));
      case Command.Choice choice ->
          ofSql(choice.operand())
              .and(
                  strongest(choice.branches(), it -> ofSql(it.condition()).and(ofLines(it.body()))))
              .and(ofLines(choice.otherwise()));
      case Command.Loop loop -> ofTurns(loop.turns()).and(ofLines(loop.body()));
      case Command.Exit exit -> ofSql(exit.condition());
      case Command.Return result -> ofSql(result.value());
      case Command.Raise raise ->
          (raise.level().equals("ERROR") ? Effect.NONE : Effect.SESSION)
              .and(strongest(raise.arguments(), this::ofSql))
              .and(strongest(raise.options(), it -> ofSql(it.getValue())));
      default -> Effect.TABLES;
    };
  }

  private Effect ofTurns(Command.Iteration turns) {
    return switch (turns) {
      case Command.Iteration.While loop -> ofSql(loop.condition());
      case Command.Iteration.Integers range ->
          ofSql(range.from()).and(ofSql(range.to())).and(ofSql(range.step()));
      case Command.Iteration.Elements each -> ofSql(each.array());
      default -> Effect.TABLES;
    };
  }

  private Effect ofLines(@Nullable List<Command.Line> lines) {
    return lines == null ? Effect.NONE : strongest(lines, it -> of(it.command()));
  }

  /// A user's type may be a domain, whose checks may call anything.
  private Effect ofVariable(Variable variable) {
    return variable.type() instanceof Variable.Type.Named(SqlType type) && !mayBeOfUser(type)
        ? ofSql(variable.initial())
        : Effect.TABLES;
  }

  private Effect ofSql(@Nullable Sql sql) {
    if (sql == null) {
      return Effect.NONE;
    }
    if (!(SqlParser.parseOne(sql.text()).statement() instanceof Statement.Query query)) {
      return Effect.TABLES;
    }
    List<Node> nodes = new ArrayList<>();
    Trees.forEach(query.node(), nodes::add);
    return strongest(nodes, this::ofNode);
  }

  private Effect ofNode(Node node) {
    return switch (node) {
      case FromItem _, Expr.SubQuery _, Expr.QuantifiedQuery _ -> Effect.TABLES;
      case Expr.Cast cast when mayBeOfUser(cast.type()) -> Effect.TABLES;
      case Expr.Operator operator when isRoutine(operator.name()) -> Effect.TABLES;
      case Expr.QuantifiedArray any when isRoutine(List.of(any.symbol())) -> Effect.TABLES;
      case Expr.Call call when returnsTypeOfUser(call.json()) -> Effect.TABLES;
      case Expr.Call call ->
          isRoutine(call.name())
              ? Effect.TABLES
              : strongest(FunctionLibrary.functions(call.simpleName()), it -> it.effect());
      default -> Effect.NONE;
    };
  }

  private boolean returnsTypeOfUser(@Nullable JsonSyntax json) {
    JsonSyntax.Returning returning = json == null ? null : json.returning();
    return returning != null && mayBeOfUser(returning.type());
  }

  private boolean mayBeOfUser(SqlType type) {
    return CatalogTypes.mayBeDefined(type, new SearchOrder(catalog, databaseId, searchPath));
  }

  private boolean isRoutine(List<String> name) {
    return !CatalogRoutines.visible(name, catalog, databaseId, searchPath).isEmpty();
  }

  private static <T> Effect strongest(List<T> parts, Function<T, Effect> effect) {
    return parts.stream().map(effect).reduce(Effect.NONE, Effect::and);
  }
}
