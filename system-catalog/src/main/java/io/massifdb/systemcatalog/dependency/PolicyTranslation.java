package io.massifdb.systemcatalog.dependency;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.UserValues;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.algebra.TypeFactory;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.sqlfrontend.tree.Trees;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Carries the condition of a policy from one version of the catalog into another, as reads of the
/// past, clones and restores do with today's policies.
///
/// A stored condition names objects by id, but it spells out enum labels and the fields of rows,
/// and those names can pass from one label or field to another. Constants are spelled anew. A
/// condition that can see the names themselves, through a cast to text or in a routine, has no
/// equivalent in the other catalog.
///
/// @param from the catalog that holds the policy
/// @param to the catalog under which it will be bound
public record PolicyTranslation(CatalogSnapshot from, CatalogSnapshot to) {
  /// The built-in functions whose result does not depend on the text of a label.
  private static final Set<String> BLIND_TO_LABELS =
      Set.of("coalesce", "nullif", "greatest", "least", "min", "max", "count", "array_agg");

  /// Returns the stored text that admits the same rows, or nothing if there may be none.
  public Optional<String> of(Definition condition) {
    Deparser deparser =
        new Deparser(
            BindContext.of(from, condition.owner().databaseId(), ListedRelations.ALL),
            EvaluationContext.NONE);
    DefinitionTree tree = DefinitionTree.of(condition).getFirst();
    Resolutions meanings = new Resolutions();
    try {
      deparser.bind(condition, tree, meanings);
      List<Node> nodes = new ArrayList<>();
      tree.roots().forEach(root -> Trees.forEach(root, nodes::add));
      if (Each.any(nodes, it -> seesNames(it, meanings)) || reachesRenamed(condition)) {
        return Optional.empty();
      }
      return Optional.of(
          Each.any(nodes, it -> it instanceof Expr each && isRelabelled(meanings.type(each)))
              ? deparser.retyped(condition, it -> isRelabelled(it) ? translated(it) : it)
              : condition.text());
    } catch (SqlException _) {
      // The condition is broken, or it has a label that the other catalog lacks.
      Work.checkpoint();
      return Optional.empty();
    }
  }

  /// Whether a condition may ask for the name of its user.
  public static boolean maySeeUser(Definition condition, CatalogSnapshot catalog) {
    ReachedCode code = ReachedCode.of(condition, catalog);
    return code.isDynamic()
        || code.readsSystemTable()
        || Each.any(code.builtIns(), Function::isGatewayOnly);
  }

  private SqlType translated(SqlType type) {
    return CatalogTypes.current(type, () -> to);
  }

  private boolean seesNames(Node node, Resolutions meanings) {
    if (node instanceof FromItem.Functions functions) {
      RangeEntry entry = meanings.entry(functions);
      return entry != null
          && Each.any(entry.columns(), it -> differs(TypeFactory.sqlType(it.type())));
    }
    if (!(node instanceof Expr expression)) {
      return false;
    }
    SqlType type = meanings.type(expression);
    SqlType converted = meanings.conversion(expression);
    if (expression instanceof Expr.Literal literal) {
      return converted != null && !survives(literal, converted);
    }
    if ((type != null && hasChangedRow(type))
        || (converted != null && !relabelled(converted).equals(relabelled(type)))) {
      return true;
    }
    boolean takesLabels =
        Each.any(
            Trees.children(expression),
            it -> it instanceof Expr operand && isRelabelled(meanings.type(valueOf(operand))));
    return switch (expression) {
      case Expr.Cast cast when cast.operand() instanceof Expr.Literal literal ->
          type != null && !survives(literal, type);
      case Expr.Cast cast ->
          !relabelled(type).equals(relabelled(meanings.type(cast.operand())))
              && !(cast.operand() instanceof Expr.ArrayOf array && array.elements().isEmpty());
      case Expr.Operator _ -> takesLabels && (type == null || type.kind() != TypeKind.BOOLEAN);
      case Expr.Call call ->
          (takesLabels || isRelabelled(type)) && !BLIND_TO_LABELS.contains(call.simpleName());
      default -> false;
    };
  }

  private static Expr valueOf(Expr argument) {
    return argument instanceof Expr.NamedArgument named ? named.value() : argument;
  }

  /// Whether the constant has a spelling in the other catalog. A label that is newer than that
  /// catalog has none, even if an older label had its name there.
  private boolean survives(Expr.Literal constant, SqlType type) {
    if (constant.kind() != Expr.Literal.Kind.STRING || !isRelabelled(type)) {
      return true;
    }
    SqlType other = translated(type);
    String there = UserValues.respelled(constant.text(), type, other);
    return !other.equals(type)
        && UserValues.respelled(there, other, type)
            .equals(UserValues.respelled(constant.text(), type, type));
  }

  /// Views and routines keep their own text, so they must not meet a name that has changed.
  private boolean reachesRenamed(Definition condition) {
    ReachedCode code = ReachedCode.of(condition, from);
    List<TableDescriptor> views =
        condition.references().stream()
            .flatMap(it -> from.table(it.objectId()).stream())
            .filter(TableDescriptor::isView)
            .toList();
    if (views.isEmpty() && code.routines().isEmpty()) {
      return false;
    }
    List<TypeDescriptor> types =
        Each.filter(
            from.types(condition.owner().databaseId()),
            it -> differs(it.type()) || hasTakenName(it));
    return Each.any(views, this::hasRenamedPart)
        || Each.any(code.tables(), this::hasRenamedPart)
        || (code.isDynamic() && !types.isEmpty())
        || Each.any(code.routines(), routine -> Each.any(types, it -> mayUse(routine, it)));
  }

  /// Whether the type's name means another object in the other catalog.
  private boolean hasTakenName(TypeDescriptor type) {
    return to.holderOfName(type.schemaId(), type.name())
        .filter(it -> it.id() != type.id())
        .isPresent();
  }

  private boolean hasRenamedPart(TableDescriptor table) {
    return Each.any(
        table.visibleColumns(),
        column ->
            differs(column.type())
                || to.table(table.id())
                    .flatMap(it -> it.findColumn(column.id()))
                    .filter(it -> !it.name().equals(column.name()))
                    .isPresent());
  }

  static boolean mayUse(RoutineDescriptor routine, TypeDescriptor type) {
    String body = routine.body().source();
    return routine.requirements().contains(type.id())
        || Each.any(StoredText.references(body), it -> it.objectId() == type.id())
        || body.toLowerCase(Locale.ROOT).contains(type.name().toLowerCase(Locale.ROOT));
  }

  private boolean differs(SqlType type) {
    return isRelabelled(type) || hasChangedRow(type);
  }

  private boolean isRelabelled(@Nullable SqlType type) {
    return !relabelled(type).isEmpty();
  }

  /// The enums within the type of which a label has another name in the other catalog.
  private Set<Integer> relabelled(@Nullable SqlType type) {
    Set<Integer> oids = new TreeSet<>();
    for (SqlType part : type == null ? List.<SqlType>of() : withParts(type).toList()) {
      if (part.user() instanceof EnumType labels
          && translated(part).user() instanceof EnumType others
          && Each.any(
              labels.labels(),
              it -> !others.findLabel(it.place()).orElse(it.name()).equals(it.name()))) {
        oids.add(labels.oid());
      }
    }
    return oids;
  }

  /// Whether the type holds a row whose fields, or whose fields' labels, have other names.
  private boolean hasChangedRow(SqlType type) {
    return withParts(type)
        .anyMatch(it ->
            it.user() instanceof RowType row && (isRelabelled(it) || hasOtherFields(it, row)));
  }

  private boolean hasOtherFields(SqlType type, RowType row) {
    TableDescriptor table = from.table(row.oid()).orElse(null);
    TableDescriptor other = to.table(row.oid()).orElse(null);
    if (table != null && other != null) {
      return !columns(table).equals(columns(other));
    }
    return translated(type).user() instanceof RowType there
        && !Each.map(there.fields(), RowType.Field::name)
            .equals(Each.map(row.fields(), RowType.Field::name));
  }

  private static List<String> columns(TableDescriptor table) {
    return Each.map(table.visibleColumns(), it -> it.id() + " " + it.name());
  }

  static Stream<SqlType> withParts(SqlType type) {
    List<SqlType> parts;
    if (type.domain() != null) {
      parts = List.of(type.base());
    } else if (type.isArray()) {
      parts = List.of(type.elementWithDomain());
    } else if (type.user() instanceof RangeDefinition range) {
      parts = List.of(range.subtype());
    } else {
      parts = type.user() instanceof RowType row ? row.types() : List.of();
    }
    return Stream.concat(Stream.of(type), parts.stream().flatMap(PolicyTranslation::withParts));
  }
}
