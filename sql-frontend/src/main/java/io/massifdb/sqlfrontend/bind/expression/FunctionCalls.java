package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.AsciiFunctions;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.call.VersionedFunctions;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.search.QueryingFunctions;
import io.massifdb.expression.function.tablefunc.TableFunctions;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.tree.RoutineFunctions;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.ColumnRewriter;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.QueryLevel;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.JsonSyntax;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Resolves a function call by name and dispatches on the kind of function.
final class FunctionCalls {
  /// Functions that write even when called from a read-only plan.
  private static final Set<String> WRITING =
      Set.of(
          "lo_creat",
          "lo_create",
          "lo_from_bytea",
          "lo_put",
          "lo_unlink",
          "lowrite",
          "lo_truncate",
          "lo_truncate64");

  private final ExpressionBinder expressions;
  private final Binding binding;

  FunctionCalls(ExpressionBinder expressions) {
    this.expressions = expressions;
    this.binding = expressions.binding();
  }

  RexNode bind(Expr.Call call) {
    RexNode action = MergeActionCalls.bind(call, expressions.scope());
    if (action != null) {
      return action;
    }
    expressions.scope().usesQualifier(call.name(), call.position());
    RexNode routine = new RoutineCalls(expressions, call).bind(values -> builtIn(call, values));
    if (routine != null) {
      return routine;
    }
    Expr send = RewrittenCalls.send(call);
    if (send != null) {
      return bindAs(call, send);
    }
    List<Value> arguments = expressions.bind(NamedArguments.positional(call));
    Expr size = binding.resolutions().areKept() ? RewrittenCalls.prettySize(call, arguments) : null;
    return size != null ? bindAs(call, size) : builtIn(call, arguments);
  }

  private RexNode bindAs(Expr.Call call, Expr meaning) {
    requirePlain(call);
    binding.resolutions().noteMeaning(call, meaning);
    return expressions.bind(meaning).rex();
  }

  private RexNode builtIn(Expr.Call call, List<Value> arguments) {
    MergeActionCalls.refuseElsewhere(call);
    // JDBC's `{? = call f(?)}` has a parameter of type void for the result.
    arguments.removeIf(
        it -> it.source() instanceof Expr.Parameter && it.type().equals(SqlType.VOID));
    RexNode range = RangeConstructorCalls.bind(call, arguments, expressions);
    if (range != null) {
      return range;
    }
    if (isCastToOwnType(call, arguments)) {
      return bindAs(
          call,
          new Expr.Cast(call.arguments().getFirst(), SqlType.named(call.name()), call.position()));
    }
    JsonSyntax json = call.json();
    if (json != null) {
      return new JsonCalls(expressions, call).bind(json, arguments);
    }
    String name = name(call, arguments);
    if (call.has(Expr.Call.Flag.WITHIN_GROUP)) {
      return new AggregateCalls(expressions, call).withinGroup(arguments);
    }
    if (WindowCalls.isWindowFunction(name)) {
      return new WindowCalls(expressions, call).function(arguments);
    }
    if (name.equals("count") || name.equals("grouping") || isAggregate(name)) {
      return new AggregateCalls(expressions, call).bind(arguments);
    }
    RexNode special = special(call, name, arguments);
    if (special != null) {
      requirePlain(call);
      return special;
    }
    DatabaseOrder order = new DatabaseOrder(binding);
    List<Value> ordered = order.operands(name, arguments);
    ResolvedFunction resolved =
        Comparisons.resolve(
            call.has(Expr.Call.Flag.VARIADIC) ? FunctionLibrary.overArray(name) : name,
            order.types(name, ordered, Value.types(ordered)),
            call.position());
    if (!provides(call, resolved.function()) || FunctionLibrary.isInternal(name)) {
      throw Errors.at(
          call.position(),
          FunctionLibrary.undefined(String.join(".", call.name()), Value.types(arguments)));
    }
    requirePlain(call);
    if (!call.has(Expr.Call.Flag.BUILT_IN)) {
      extensions().home(Extension.of(resolved.function())).ifPresent(expressions.scope()::uses);
    }
    binding.resolutions().noteFunction(call, resolved.function());
    binding.noteFunction(resolved.function());
    if (WRITING.contains(name)) {
      binding.noteWritingFunction();
    } else if (QueryingFunctions.includes(resolved.function())
        || TableFunctions.runsQuery(resolved.function())) {
      binding.noteRoutine();
    }
    List<RexNode> operands = expressions.coercion().implicit(ordered, resolved.arguments());
    Function function =
        AsciiFunctions.under(
            order.letters(arguments),
            VersionedFunctions.at(
                binding.context().catalog().postgresVersion(), resolved.function()));
    ResolvedFunction typed =
        new ResolvedFunction(
            function,
            resolved.arguments(),
            ExtensionResults.of(call, resolved, expressions.scope()));
    return function.kind() == Function.Kind.SET_RETURNING
        ? set(typed, operands, call.position())
        : order.result(binding.call(result(typed), true, new ResolvedOperator(function), operands));
  }

  /// Whether the call has the name of a user's type, and means a cast that needs no function. A
  /// built-in function of that name comes first, unless the argument is an untyped literal.
  private boolean isCastToOwnType(Expr.Call call, List<Value> arguments) {
    if (arguments.size() != 1
        || call.has(Expr.Call.Flag.BUILT_IN)
        || !(CatalogTypes.defined(call.name(), binding.context().order()).orElse(null)
            instanceof TypeDescriptor own)
        || SearchOrder.isRelation(own)
        || (call.name().size() == 1
            && CatalogNames.isTemporary(own.id(), binding.context().catalog()))) {
      return false;
    }
    Value value = arguments.getFirst();
    if (!candidates(call).isEmpty()) {
      return value.isUntypedConstant() && CatalogTypes.listed(call.simpleName()) != null;
    }
    return value.isUnknown()
        || value.type().sameKind(own.type())
        || value.type().kind().category() == 'S'
        || own.type().kind().category() == 'S';
  }

  private SqlType result(ResolvedFunction resolved) {
    return resolved.result().equals(SqlType.RECORD)
        ? ResultColumns.type(resolved, binding.context().systemTables())
        : resolved.result();
  }

  private static boolean isAggregate(String name) {
    List<Function> functions = FunctionLibrary.functions(name);
    return !functions.isEmpty() && functions.getFirst().kind() == Function.Kind.AGGREGATE;
  }

  /// The functions of the library that the name can mean in this database.
  List<Function> candidates(Expr.Call call) {
    return FunctionLibrary.functions(call.simpleName()).stream()
        .filter(it -> provides(call, it))
        .toList();
  }

  private CatalogExtensions extensions() {
    return new CatalogExtensions(binding.context().catalog(), binding.context().databaseId());
  }

  private boolean provides(Expr.Call call, Function function) {
    return extensions().provides(function, schemaOf(call));
  }

  private static @Nullable String schemaOf(Expr.Call call) {
    List<String> parts = call.name();
    return parts.size() > 1 ? parts.get(parts.size() - 2) : null;
  }

  /// The library's functions are in the system's schemas, or in that of their extension.
  private String name(Expr.Call call, List<Value> arguments) {
    List<String> parts = call.name();
    if (parts.size() > 1
        && !SystemSchemas.isSystem(parts.get(parts.size() - 2))
        && candidates(call).isEmpty()) {
      throw Errors.at(
          call.position(),
          FunctionLibrary.undefined(String.join(".", parts), Value.types(arguments)));
    }
    return parts.getLast();
  }

  /// Binds COALESCE, NULLIF and function-style casts; returns null for any other call.
  private @Nullable RexNode special(Expr.Call call, String name, List<Value> arguments) {
    if (name.equals("coalesce") && !arguments.isEmpty()) {
      return new Conditionals(expressions).coalesce(arguments);
    }
    if (name.equals("nullif") && arguments.size() == 2) {
      return new Conditionals(expressions).nullIf(arguments, call.position());
    }
    // The name of a type in place of a function's is a cast: date('2026-01-01').
    SqlType type = arguments.size() == 1 ? SqlType.fromName(name) : null;
    if (type == null || isMissing(call, Extension.of(type))) {
      return null;
    }
    Value value = arguments.getFirst();
    if (isLiteralOfBuiltInType(call, value, type)) {
      return bindAs(call, new Expr.Cast(call.arguments().getFirst(), type, call.position()));
    }
    if (!isLiteralOfType(call, value)
        && FunctionLibrary.resolve(name, Value.types(arguments)) != null) {
      return null;
    }
    if (!Coercion.isCastable(value.type(), type)) {
      return null;
    }
    if (type.feature() != FormatFeature.BASE && Extension.of(type) != null) {
      // As a cast it is printed with the extension's schema.
      return bindAs(call, new Expr.Cast(call.arguments().getFirst(), type, call.position()));
    }
    binding.resolutions().noteConversion(value.isUnknown() ? value.source() : null, type);
    return expressions.coercion().explicit(value, type, call.position());
  }

  /// Released versions take the name of an older extension's type for a cast without the extension.
  private boolean isMissing(Expr.Call call, @Nullable Extension owner) {
    return owner != null
        && owner.feature() != FormatFeature.BASE
        && !extensions().provides(owner, schemaOf(call));
  }

  /// `cidr('10.0.0.0/8')` is a literal of the type, and no call of the cast from `inet`. A stored
  /// definition keeps the function that an earlier release chose.
  private boolean isLiteralOfBuiltInType(Expr.Call call, Value argument, SqlType type) {
    return argument.isUnknown()
        && call.arguments().getFirst() instanceof Expr.Literal
        && !binding.isLenient()
        && Extension.of(type) == null
        && Each.all(candidates(call), it -> it.result().sameKind(type));
  }

  /// `hstore('')` is a literal of the type, though several functions of that name could take it.
  private boolean isLiteralOfType(Expr.Call call, Value argument) {
    return argument.isUnknown()
        && argument.source() instanceof Expr.Literal
        && Each.any(
            candidates(call),
            it -> Extension.of(it) == Extension.HSTORE || Extension.of(it) == Extension.CUBE);
  }

  static void requirePlain(Expr.Call call) {
    String name = call.simpleName();
    String clause = null;
    if (call.has(Expr.Call.Flag.STAR)) {
      clause = name + "(*)";
    } else if (call.has(Expr.Call.Flag.DISTINCT)) {
      clause = "DISTINCT";
    } else if (!call.order().isEmpty()) {
      clause = "ORDER BY";
    } else if (call.filter() != null) {
      clause = "FILTER";
    }
    if (clause != null) {
      throw Errors.at(
          call.position(),
          SqlState.WRONG_OBJECT_TYPE,
          clause + " specified, but " + name + " is not an aggregate function");
    }
    if (call.over() != null) {
      throw Errors.at(
          call.position(),
          SqlState.WRONG_OBJECT_TYPE,
          "OVER specified, but " + name + " is not a window function nor an aggregate function");
    }
  }

  RexNode set(ResolvedFunction function, List<RexNode> arguments, int position) {
    Scope scope = expressions.scope();
    scope.clause().require(Column.Kind.SET, position);
    Map<QueryLevel.SetUse, Column> sets = scope.level().sets();
    Set<Column> read = new HashSet<>();
    arguments.forEach(it -> ColumnRewriter.references(it).forEach(use -> read.add(use.column())));
    int nesting = 0;
    for (Map.Entry<QueryLevel.SetUse, Column> inner : sets.entrySet()) {
      if (read.contains(inner.getValue())) {
        nesting = Math.max(nesting, inner.getKey().nesting() + 1);
      }
    }
    SqlType type = ResultColumns.type(function, scope.binding().context().systemTables());
    QueryLevel.SetUse use = new QueryLevel.SetUse(function, arguments, type, nesting);
    int occurrence = use.isVolatile() ? scope.level().occurrence(use, position, scope.clause()) : 0;
    return sets.computeIfAbsent(
            new QueryLevel.SetUse(function, arguments, type, nesting, occurrence),
            _ ->
                scope.column(
                    Column.Kind.SET,
                    RoutineFunctions.shownName(function.function()),
                    binding.types().type(type, true)))
        .read(position);
  }
}
