package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collation.DatabaseLocale;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.CodePointCollations;
import io.massifdb.sqlfrontend.bind.scope.Value;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// Applies the database's locale in a statement. Columns have its collation in their types.
/// Literals, parameters and computed text have none, and get it where their order or case matters.
/// It yields to every other collation, also to "C", which types do not carry.
public final class DatabaseOrder {
  private static final Set<String> COMPARING =
      Set.of("<", "<=", ">", ">=", "greatest", "least", "min", "max", "array_sort");
  private static final Set<String> MAPPING = Set.of("lower", "upper", "initcap", "casefold");

  private static final Pattern SUPPORTING =
      Pattern.compile("(text_|bpchar_?)(lt|le|gt|ge|larger|smaller)|bttextcmp|bpcharcmp");

  private final Binding binding;
  private final DatabaseLocale locale;
  private final @Nullable Collation own;

  public DatabaseOrder(Binding binding) {
    this.binding = binding;
    this.locale = locale(binding);
    this.own = locale.collation();
  }

  /// Returns "C" or its like if only ASCII has letters in an operation on these values; else empty.
  String letters(List<Value> operands) {
    CodePointCollations collations = binding.codePointCollations();
    String named = collations.of(operands);
    return named.isEmpty()
            && locale.equals(DatabaseLocale.ASCII)
            && !collations.areIgnored()
            && Each.all(operands, it -> it.type().statedCollation() == null)
        ? "C"
        : named;
  }

  static DatabaseLocale locale(Binding binding) {
    return binding
        .context()
        .catalog()
        .database(binding.context().databaseId())
        .map(DatabaseDescriptor::locale)
        .orElse(DatabaseLocale.CODE_POINTS);
  }

  /// Returns the types by which to resolve an operator or a function.
  ///
  /// @param types those of the operands
  List<SqlType> types(String name, List<Value> operands, List<SqlType> types) {
    if (own == null) {
      return types;
    }
    return COMPARING.contains(name) && isCaseless(types) && locale.isLanguage()
        ? Each.map(types, _ -> caseless(own))
        : types(
            COMPARING.contains(name)
                || MAPPING.contains(name)
                || SUPPORTING.matcher(name).matches(),
            operands,
            types);
  }

  private static boolean isCaseless(List<SqlType> types) {
    return Each.any(types, it -> it.kind() == TypeKind.CITEXT)
        && Each.all(types, it -> it.kind() == TypeKind.CITEXT || it.kind() == TypeKind.UNKNOWN);
  }

  /// `citext` cannot carry a collation, so it is compared as text under one that ignores case.
  private static SqlType caseless(Collation collation) {
    return SqlType.TEXT.withCollation(collation.ignoringCase());
  }

  /// Returns the result of `min`, `greatest` and their like to the type `citext` of the arguments.
  RexNode result(String name, List<Value> arguments, RexNode call) {
    return own != null && COMPARING.contains(name) && isCaseless(Value.types(arguments))
        ? new Coercion(binding).explicit(Value.of(call), SqlType.of(TypeKind.CITEXT), 0)
        : call;
  }

  private List<SqlType> types(boolean ordered, List<Value> operands, List<SqlType> types) {
    if (Each.any(types, it -> it.statedCollation() != null && !hasDefault(it))) {
      return types;
    }
    if (Each.any(types, it -> it.kind() == TypeKind.NAME)
        || !binding.codePointCollations().of(operands).isEmpty()) {
      return Each.map(types, it -> hasDefault(it) ? it.withoutModifiers().withCollation(null) : it);
    }
    if (!ordered || Each.any(types, DatabaseOrder::hasDefault)) {
      return types;
    }
    if (Each.all(types, it -> it.kind() == TypeKind.UNKNOWN)) {
      return Each.map(types, _ -> SqlType.TEXT.withCollation(own));
    }
    return Each.any(types, it -> it.kind() == TypeKind.CITEXT)
        ? types
        : Each.map(types, it -> it.isCollatable() ? it.withoutModifiers().withCollation(own) : it);
  }

  private static boolean hasDefault(SqlType type) {
    Collation stated = type.statedCollation();
    return stated != null && stated.isDefault();
  }

  /// Returns the type by which a key sorts, or null if that is its own.
  public @Nullable SqlType sortType(Value key) {
    SqlType type = types("<", List.of(key), List.of(key.type())).getFirst();
    return type.equals(key.type()) ? null : type;
  }

  /// As [#sortKey], for a value that an aggregate with DISTINCT sorts and also returns. So it keeps
  /// its kind.
  Value distinctKey(Value key) {
    return key.type().isCollatable() ? sortKey(key) : key;
  }

  /// Converts a key to its [#sortType].
  public Value sortKey(Value key) {
    List<Value> fields = key.fields();
    if (own != null && fields != null && Comparisons.isConstructor(key)) {
      return new RowValues(binding).anonymous(Each.map(fields, this::sortKey));
    }
    SqlType type = sortType(key);
    return type == null ? key : Value.of(new Coercion(binding).implicit(key, type));
  }
}
