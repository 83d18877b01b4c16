package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.datatype.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.TypeSpelling;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.sqlfrontend.algebra.ResolvedOperator;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Binds the `reg*` constants that a stored definition keeps as names, such as those of routines
/// and indexes. A plain cast would ask the reader for USAGE on a schema that only the author named.
final class StoredNames {
  private static final SqlType TEXTS = SqlType.array(SqlType.TEXT);
  private static final ResolvedOperator ONE =
      operator("stored_oid", (a, site) -> oid(String.valueOf(a[0]), kind(a[1]), site.context()));
  private static final ResolvedOperator MANY =
      operator("stored_oids", (a, site) -> array(String.valueOf(a[0]), kind(a[1]), site.context()));

  private StoredNames() {}

  /// Whether the value is such a constant, and may name a schema or mean another type to the
  /// reader.
  static boolean needsOids(Value value, SqlType to, Binding binding) {
    return value.isUntypedConstant()
        && value.source() instanceof Expr.Literal literal
        && literal.stored()
        && (literal.text().contains(".") || isHiddenType(literal.text(), to, binding))
        && switch (elementKind(to)) {
          case REGCLASS, REGTYPE, REGPROC, REGPROCEDURE, REGCOLLATION -> true;
          default -> false;
        };
  }

  /// A stored name without a schema is that of a built-in type.
  private static boolean isHiddenType(String name, SqlType to, Binding binding) {
    return to.kind() == TypeKind.REGTYPE
        && SqlType.fromName(name) != null
        && TypeSpelling.isHidden(name, it -> CatalogTypes.isHidden(it, binding.context().order()));
  }

  /// The constant's text with oids in place of its names, which the caller then casts.
  static RexNode oids(Value value, SqlType to, Binding binding) {
    RexNode kind = Constants.string(elementKind(to).name(), binding).rex();
    return binding.call(SqlType.TEXT, to.isArray() ? MANY : ONE, List.of(value.rex(), kind));
  }

  private static TypeKind elementKind(SqlType type) {
    return (type.isArray() ? type.elementType() : type).kind();
  }

  private static TypeKind kind(@Nullable Object name) {
    return TypeKind.valueOf(String.valueOf(name));
  }

  /// An unknown name stays, so that the cast reports it.
  private static String oid(String name, TypeKind kind, EvaluationContext context) {
    SqlType builtIn = kind == TypeKind.REGTYPE ? SqlType.fromName(name) : null;
    if (builtIn != null) {
      return Integer.toString(builtIn.oid());
    }
    Long oid = name.contains(".") ? context.catalog().lookUpStored(kind, name.strip()) : null;
    return oid == null ? name : oid.toString();
  }

  private static String array(String text, TypeKind kind, EvaluationContext context) {
    ArrayValue names = (ArrayValue) TextParser.parse(text, TEXTS, context);
    List<@Nullable Object> oids = new ArrayList<>();
    for (Object name : names.values()) {
      oids.add(name == null ? null : oid((String) name, kind, context));
    }
    return TextFormat.format(
        new ArrayValue(SqlType.TEXT, oids, names.dimensions(), names.lowerBounds()),
        TEXTS,
        context);
  }

  private static ResolvedOperator operator(String name, Function.Scalar code) {
    return new ResolvedOperator(
        new Function(
            name,
            List.of(SqlType.TEXT, SqlType.TEXT),
            0,
            SqlType.TEXT,
            Function.Kind.SCALAR,
            false,
            Set.of(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY),
            code));
  }
}
