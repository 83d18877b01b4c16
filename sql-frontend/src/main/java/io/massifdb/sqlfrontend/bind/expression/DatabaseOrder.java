package io.massifdb.sqlfrontend.bind.expression;

import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collation.Collation;
import io.massifdb.expression.collation.DatabaseLocale;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.CodePointCollations;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.Value;
import java.util.List;
import java.util.Objects;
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
      Pattern.compile(
          "(text_|bpchar_?|jsonb_|array_|record_)(lt|le|gt|ge|larger|smaller|cmp)"
              + "|bt(text|array|record)cmp");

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
    boolean compares = compares(name);
    if (compares && locale.isLanguage()) {
      if (name.startsWith("jsonb_") && Each.all(types, it -> it.kind() == TypeKind.UNKNOWN)) {
        return Each.map(types, _ -> SqlType.JSONB.withCollation(own));
      }
      operands.forEach(DatabaseOrder::requireOrderedFields);
      if (Each.any(types, SqlType::sortsByLocale) && !Each.any(types, SqlType::isCollatable)) {
        return Each.map(
            types, it -> it.sortsByLocale() ? it.withoutModifiers().withCollation(own) : it);
      }
    }
    return name.startsWith("jsonb_") && compares
        ? types
        : ofStrings(compares || MAPPING.contains(name), operands, types);
  }

  private static boolean compares(String name) {
    return COMPARING.contains(name) || SUPPORTING.matcher(name).matches();
  }

  /// Gives the fields of each `ROW(…)` their order, if the operator or function compares rows.
  List<Value> operands(String name, List<Value> operands) {
    return own != null && compares(name)
        ? Each.map(operands, it -> Comparisons.isConstructor(it) ? sortKey(it) : it)
        : operands;
  }

  /// A row carries the types of its fields, and a comparison cannot give them a collation.
  private static void requireOrderedFields(Value operand) {
    RowType row = operand.type().row();
    // What sortKey has made of `ROW(…)` has no source, and may have fields under "C".
    boolean converted =
        operand.fields() != null && operand.source() == null && row != null && !row.isNamed();
    if (!converted && hasUnorderedFields(operand.type())) {
      throw Errors.at(
          operand.position(),
          new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "ordering these rows is not supported in a database with a locale",
              "A field is of type jsonb or citext, or is computed text without a collation.",
              "Compare or sort by the fields."));
    }
  }

  private static boolean hasUnorderedFields(SqlType type) {
    RowType row = (type.isArray() ? type.elementType() : type).row();
    return row != null
        && Each.any(
            row.types(),
            it ->
                hasUnorderedFields(it)
                    || (it.statedCollation() == null
                        && (it.sortsByLocale() || (it.isCollatable() && !row.isNamed()))));
  }

  /// Takes the collation from a result of type `jsonb` or `citext`, which had it only to be
  /// compared.
  RexNode result(RexNode call) {
    SqlType type = TypeFactory.sqlType(call.getType());
    return type.sortsByLocale() && type.collation() != null
        ? new Coercion(binding).implicit(Value.of(call), type.withCollation(null))
        : call;
  }

  /// Returns the type of a cast. A `name` has the collation "C", unless it is made of other text.
  SqlType castTarget(SqlType type, Value operand) {
    CodePointCollations collations = binding.codePointCollations();
    return locale.isLanguage()
            && type.equals(SqlType.NAME)
            && operand.type().isCollatable()
            && collations.of(List.of(operand)).isEmpty()
        ? type.withCollation(Objects.requireNonNullElse(operand.type().collation(), own))
        : CollateClauses.target(type, operand);
  }

  private List<SqlType> ofStrings(boolean ordered, List<Value> operands, List<SqlType> types) {
    if (Each.any(types, it -> it.statedCollation() != null && !hasDefault(it))) {
      return types;
    }
    // A constant that is compared with a name is a name too, and so has "C".
    if ((ordered
            && Each.any(types, it -> it.kind() == TypeKind.NAME)
            && Each.any(types, it -> it.kind() == TypeKind.UNKNOWN))
        || !binding.codePointCollations().of(operands).isEmpty()) {
      return Each.map(types, it -> hasDefault(it) ? it.withoutModifiers().withCollation(null) : it);
    }
    if (!ordered || Each.any(types, DatabaseOrder::hasDefault)) {
      return types;
    }
    if (Each.all(types, it -> it.kind() == TypeKind.UNKNOWN)) {
      return Each.map(types, _ -> SqlType.TEXT.withCollation(own));
    }
    return Each.map(types, it -> it.isCollatable() ? it.withoutModifiers().withCollation(own) : it);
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
    return key.type().isCollatable() || key.type().sortsByLocale() ? sortKey(key) : key;
  }

  /// Converts a key to its [#sortType], or the fields of `ROW(…)` to theirs.
  public Value sortKey(Value key) {
    List<Value> fields = key.fields();
    if (own != null && fields != null && Comparisons.isConstructor(key)) {
      return new RowValues(binding).anonymous(Each.map(fields, this::sortKey));
    }
    SqlType type = sortType(key);
    return type == null ? key : Value.of(new Coercion(binding).implicit(key, type));
  }
}
