package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.name.SearchOrder;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.Casts;
import io.massifdb.expression.datatype.range.RangeConstructors;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.ResolvedFunction;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// A call that has the name of a user's range or multirange type, and makes a value of it.
final class RangeConstructorCalls {
  private RangeConstructorCalls() {}

  /// Null unless the name is that of such a type, and the arguments fit.
  static @Nullable RexNode bind(
      Expr.Call call, List<Value> arguments, ExpressionBinder expressions) {
    Binding binding = expressions.binding();
    TypeDescriptor type = find(call, binding.context());
    if (type == null || !(type.type().user() instanceof RangeDefinition definition)) {
      return null;
    }
    List<SqlType> wanted = parameters(definition, call);
    if (wanted.size() != arguments.size()) {
      return null;
    }
    for (int i = 0; i < wanted.size(); i++) {
      if (!Casts.isImplicit(arguments.get(i).type(), wanted.get(i))) {
        return null;
      }
    }
    if (yieldsToBuiltIn(call, type, wanted, Value.types(arguments), binding.context())) {
      return null;
    }
    FunctionCalls.requirePlain(call);

    binding.resolutions().noteConstructor(call);
    List<RexNode> operands = new ArrayList<>(expressions.coercion().implicit(arguments, wanted));
    operands.addFirst(binding.nullOf(type.type()));
    Function function =
        FunctionLibrary.functions(RangeConstructors.OF_USER).get(arguments.isEmpty() ? 0 : 1);
    return binding.call(type.type(), true, new ResolvedOperator(function), operands);
  }

  /// Between this constructor and a built-in function of its name, an exact match of the arguments
  /// decides, and then the search path.
  private static boolean yieldsToBuiltIn(
      Expr.Call call,
      TypeDescriptor type,
      List<SqlType> wanted,
      List<SqlType> given,
      BindContext context) {
    ResolvedFunction builtIn =
        call.name().size() == 1 ? FunctionLibrary.resolve(call.simpleName(), given) : null;
    if (builtIn == null) {
      return false;
    }
    boolean exact = CatalogRoutines.areSame(wanted, given);
    return exact == CatalogRoutines.areSame(builtIn.arguments(), given)
        ? !context.order().hides(type.schemaId(), null)
        : !exact;
  }

  private static @Nullable TypeDescriptor find(Expr.Call call, BindContext context) {
    if (call.has(Expr.Call.Flag.BUILT_IN)) {
      return null;
    }
    SearchOrder order = context.order();
    return (StoredText.isReference(call.simpleName())
                    ? order.type(call.name())
                    : SearchOrder.first(
                        order.schemasWithoutTemporary(call.name()),
                        schema -> order.type(List.of(schema, call.simpleName()))))
                .orElse(null)
            instanceof TypeDescriptor type
        ? type
        : FunctionLibrary.functions(call.simpleName()).isEmpty() || call.name().size() > 1
            ? besideItsRange(call, context)
            : null;
  }

  /// A multirange type of another schema: PostgreSQL has its constructor in that of the range type.
  private static @Nullable TypeDescriptor besideItsRange(Expr.Call call, BindContext context) {
    CatalogSnapshot catalog = context.catalog();
    List<String> name = call.name();
    List<String> schemas = context.order().schemasWithoutTemporary(name);
    for (SchemaDescriptor schema : catalog.schemas(context.databaseId())) {
      if (catalog.relation(context.databaseId(), schema.name(), name.getLast()).orElse(null)
              instanceof TypeDescriptor type
          && type.type().user() instanceof RangeDefinition half
          && catalog
              .relation(half.range().oid())
              .flatMap(range -> catalog.schema(range.schemaId()))
              .filter(home -> schemas.contains(home.name()))
              .isPresent()) {
        return type;
      }
    }
    return null;
  }

  private static List<SqlType> parameters(RangeDefinition definition, Expr.Call call) {
    int count = call.arguments().size();
    if (definition.isMultirange()) {
      SqlType range = definition.twin().type();
      return call.has(Expr.Call.Flag.VARIADIC)
          ? List.of(SqlType.array(range))
          : Collections.nCopies(count, range);
    }
    SqlType bound = definition.subtype();
    return count == 3 ? List.of(bound, bound, SqlType.TEXT) : List.of(bound, bound);
  }
}
