package io.massifdb.ddl.index;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.layout.VectorLayout;
import io.massifdb.catalog.name.CatalogExtensions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.datatype.range.RangeType;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.inverted.ScalarTerms;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.nearest.VectorClasses;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.OperatorClasses;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// The access method and the operator classes of an inverted index, a vector index or an exclusion
/// constraint.
public final class IndexMethods {
  private static final int COLUMNS_MAX = 32;

  private IndexMethods() {}

  /// Returns null for an ordinary ordered index.
  ///
  /// @param types the types of the key columns
  /// @param operators the operators of an exclusion constraint, or empty
  static @Nullable IndexMethod of(
      Ddl.CreateIndex statement,
      List<SqlType> types,
      List<String> operators,
      CatalogExtensions extensions) {
    String name = statement.method();
    boolean unordered = IndexMethod.isUnordered(name);
    if (!unordered && operators.isEmpty()) {
      return null;
    }
    if (types.size() > COLUMNS_MAX) {
      throw new SqlException(
          SqlState.TOO_MANY_COLUMNS,
          "cannot use more than " + COLUMNS_MAX + " columns in an index");
    }
    List<String> classes = new ArrayList<>();
    if (unordered) {
      Extension provider = AccessMethods.OF_EXTENSIONS.get(name);
      if (provider != null && extensions.schema(provider) == null) {
        throw new SqlException(
            SqlState.UNDEFINED_OBJECT, "access method \"" + name + "\" does not exist");
      }
      checkAbilities(statement, !operators.isEmpty());
      for (int i = 0; i < types.size(); i++) {
        classes.add(
            operatorClass(
                    name, statement.elements().get(i).operatorClass(), types.get(i), extensions)
                .name());
      }
    }

    IndexMethod method = new IndexMethod(name, classes, OptionList.NONE, operators, false);
    for (int place = 0; place < operators.size(); place++) {
      checkOperator(method, place, types.get(place));
    }
    checkDimensions(method, types.getFirst());
    return method;
  }

  /// Adapts the index to a column's new type, and fails if that type does not suit it. A default
  /// operator class is replaced by the new type's default.
  public static IndexDescriptor retyped(IndexDescriptor index, int columnId, SqlType type) {
    IndexMethod method = index.method();
    if (method == null || method.classes().isEmpty()) {
      return index;
    }
    List<String> classes = new ArrayList<>(method.classes());
    for (int place = 0; place < classes.size(); place++) {
      OperatorClass old = Objects.requireNonNull(method.operatorClass(place));
      if (index.columnIds().get(place) == columnId && !old.accepts().test(type)) {
        if (!old.isDefault()) {
          throw notAccepted(old, type);
        }
        classes.set(
            place,
            OperatorClasses.defaultFor(method.name(), type)
                .orElseThrow(() -> noDefault(method.name(), type))
                .name());
      }
    }
    IndexMethod changed = method.withClasses(classes);
    int place = index.columnIds().indexOf(columnId);
    if (place >= 0 && changed.excludes()) {
      checkOperator(changed, place, type);
    }
    if (place >= 0) {
      checkDimensions(changed, type);
    }
    return index.withMethod(changed);
  }

  private static void checkDimensions(IndexMethod method, SqlType type) {
    if (method.isForVectors() && !VectorClasses.hasDimensions(type)) {
      throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "column does not have dimensions");
    }
    if (method.isForVectors() && type.precision() > VectorLayout.DIMENSIONS_MAX) {
      throw new SqlException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "column cannot have more than %d dimensions for %s index"
              .formatted(VectorLayout.DIMENSIONS_MAX, method.name()));
    }
  }

  /// The upkeep of a vector index computes its expression and predicate without a session, which a
  /// routine would need.
  static void requireNoRoutines(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    boolean callsRoutine =
        index.isForVectors()
            && table.expressionsOf(index).stream()
                .flatMap(column -> Definition.of(table, column.id()).references().stream())
                .flatMap(it -> catalog.relation(it.objectId()).stream())
                .anyMatch(RoutineDescriptor.class::isInstance);
    if (callsRoutine) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "the expression or predicate of a vector index cannot call a user-defined function")
          .withHint("Index a stored generated column instead.");
    }
  }

  /// Checks the type of the column that a key marks WITHOUT OVERLAPS.
  public static void requirePeriod(String column, SqlType type) {
    if (RangeType.of(type) == null) {
      throw new SqlException(
          SqlState.DATATYPE_MISMATCH,
          "column \"" + column + "\" in WITHOUT OVERLAPS is not a range or multirange type");
    }
  }

  private static void checkAbilities(Ddl.CreateIndex statement, boolean excludes) {
    String name = statement.method();
    boolean isTree = name.endsWith("gist");
    refuse(statement.unique(), name, "unique indexes");
    refuse(!statement.include().isEmpty() && !isTree, name, "included columns");
    refuse(
        statement.elements().size() > 1 && (name.equals("spgist") || VectorClasses.isMethod(name)),
        name,
        "multicolumn indexes");
    refuse(excludes && !isTree, name, "exclusion constraints");
    for (Statement.IndexElement element : statement.elements()) {
      refuse(element.descending(), name, "ASC/DESC options");
      refuse(element.nullsFirst(), name, "NULLS FIRST/LAST options");
    }
  }

  private static void refuse(boolean asked, String method, String ability) {
    if (asked) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "access method \"" + method + "\" does not support " + ability);
    }
  }

  private static OperatorClass operatorClass(
      String method, @Nullable SqlIdentifier written, SqlType type, CatalogExtensions extensions) {
    if (written == null) {
      return OperatorClasses.defaultFor(method, type)
          .filter(it -> isInstalled(it, null, extensions))
          .orElseThrow(() -> noDefault(method, type));
    }

    String schema = written.isSimple() ? null : written.names.get(written.names.size() - 2);
    OperatorClass named =
        OperatorClasses.named(method, written.names.getLast())
            .filter(it -> isInstalled(it, schema, extensions))
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_OBJECT,
                    "operator class \"%s\" does not exist for access method \"%s\""
                        .formatted(String.join(".", written.names), method)));
    if (!named.accepts().test(type)) {
      throw notAccepted(named, type);
    }
    return named;
  }

  private static boolean isInstalled(
      OperatorClass named, @Nullable String schema, CatalogExtensions extensions) {
    Extension owner = Extension.named(named.extension());
    return owner == null || extensions.provides(owner, schema);
  }

  private static SqlException notAccepted(OperatorClass named, SqlType type) {
    return new SqlException(
        SqlState.DATATYPE_MISMATCH,
        "operator class \"%s\" does not accept data type %s"
            .formatted(named.name(), type.displayName()));
  }

  private static SqlException noDefault(String method, SqlType type) {
    return new SqlException(
            SqlState.UNDEFINED_OBJECT,
            "data type %s has no default operator class for access method \"%s\""
                .formatted(type.displayName(), method))
        .withHint(
            "You must specify an operator class for the index or define a default operator class"
                + " for the data type.");
  }

  private static void checkOperator(IndexMethod method, int place, SqlType type) {
    String name = method.operators().get(place);
    SqlType plain = type.withoutModifiers();
    var _ = FunctionLibrary.resolveOrThrow(name, List.of(plain, plain));
    String signature = "%s(%s,%2$s)".formatted(name, plain.displayName());
    if (!new TermScheme.Operator(name, plain, plain, false).nameWithColumnFirst().equals(name)) {
      throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "operator " + signature + " is not commutative")
          .withDetail("Only commutative operators can be used in exclusion constraints.");
    }
    TermScheme scheme = method.scheme(place);
    boolean differs =
        name.equals("<>") && scheme instanceof ScalarTerms && method.name().equals("gist");
    if (!differs && !scheme.supports(new TermScheme.Operator(name, plain, plain, true))) {
      throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE,
              "operator " + signature + " is not a member of the operator family of the index")
          .withDetail(
              "The exclusion operator must be related to the index operator class for the"
                  + " constraint.");
    }
  }
}
