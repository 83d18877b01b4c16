package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.codec.DescriptorFormatCodec;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.function.OperatorFunctions;
import io.massifdb.expression.json.JsonPath;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.type.UserType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Refuses catalog changes that the previous release cannot read, until the upgrade is finalized.
final class FormatCheck {
  private FormatCheck() {}

  static void require(CatalogSnapshot before, CatalogSnapshot after, ClusterVersion version) {
    if (version.confirmActive(FormatFeature.newest())) {
      return;
    }
    for (DescriptorChange change : after.changesSince(before)) {
      Descriptor changed = change.after();
      if (changed != null) {
        version.require(
            FormatFeature.later(featureOf(changed), featureOfOverloads(changed, after)),
            "this definition of \"" + changed.name() + "\"");
      }
    }
  }

  private static FormatFeature featureOf(Descriptor descriptor) {
    FormatFeature feature =
        FormatFeature.later(
            DescriptorFormatCodec.featureOf(descriptor), featureOfNames(descriptor));
    if (hasCompositeKey(descriptor)) {
      feature = FormatFeature.later(feature, FormatFeature.APPLICATION_TYPES);
    }
    for (SqlType type : typesOf(descriptor)) {
      // The stored form of a system relation's row type does not tell it from that of a user's
      // table.
      if (type.feature() == FormatFeature.TOOL_FUNCTIONS) {
        feature = FormatFeature.later(feature, FormatFeature.TOOL_FUNCTIONS);
      }
    }
    if (isViewWithDefault(descriptor)) {
      feature = FormatFeature.later(feature, FormatFeature.APPLICATION_OBJECTS);
    }
    return descriptor instanceof RoutineDescriptor routine
        ? FormatFeature.later(feature, featureOfCode(routine))
        : feature;
  }

  /// Aggregates and operators refer to built-in functions by name.
  private static FormatFeature featureOfCode(RoutineDescriptor routine) {
    AggregateParts parts = routine.body().aggregate();
    if (parts == null) {
      return routine.isOperator() && routine.functionId() == 0
          ? FormatFeature.TOOL_FUNCTIONS
          : FormatFeature.BASE;
    }
    return Stream.of(parts.transition(), parts.finish(), parts.combine())
        .filter(Objects::nonNull)
        .filter(it -> it.id() == 0)
        .map(it -> featureOfFunction(OperatorFunctions.entry(it.name())))
        .reduce(FormatFeature.BASE, FormatFeature::later);
  }

  /// Only the binder can tell which operator or overload a definition means. Releases before
  /// version 13 stored definitions without this check, so it asks for no earlier version.
  private static FormatFeature featureOfOverloads(Descriptor descriptor, CatalogSnapshot catalog) {
    Resolutions resolutions = new Resolutions();
    if (descriptor instanceof Relation relation) {
      Deparser deparser =
          new Deparser(
              BindContext.of(catalog, relation.databaseId(), ListedRelations.ALL),
              EvaluationContext.NONE);
      for (Definition definition : Definition.of(relation)) {
        try {
          DefinitionTree.of(definition).forEach(it -> deparser.bind(definition, it, resolutions));
        } catch (SqlException _) {
          // An earlier release may have left a definition broken.
          Work.checkpoint();
        }
      }
    }
    return resolutions.feature().version() >= FormatFeature.TOOL_FUNCTIONS.version()
        ? resolutions.feature()
        : FormatFeature.BASE;
  }

  private static List<SqlType> typesOf(Descriptor descriptor) {
    return switch (descriptor) {
      case TableDescriptor table -> Each.map(table.columns(), ColumnDescriptor::type);
      case TypeDescriptor type -> List.of(type.type());
      case RoutineDescriptor routine ->
          Stream.concat(
                  routine.parameters().stream().map(RoutineParameter::type),
                  Stream.of(routine.result()))
              .toList();
      default -> List.of();
    };
  }

  private static boolean hasCompositeKey(Descriptor descriptor) {
    return descriptor instanceof TableDescriptor table
        && Stream.concat(Stream.of(table.primary()), table.indexes().stream())
            .flatMap(index -> index.columns().stream())
            .map(key -> table.column(key.columnId()).type())
            .anyMatch(type -> !KeyCodec.isSupported(type) && KeyCodec.isIndexable(type));
  }

  /// An older node would insert without the default.
  private static boolean isViewWithDefault(Descriptor descriptor) {
    return descriptor instanceof TableDescriptor table
        && table.isView()
        && table.columns().stream().anyMatch(it -> it.defaultSql() != null);
  }

  /// Views, defaults and checks refer to built-in functions and types by name.
  private static FormatFeature featureOfNames(Descriptor descriptor) {
    List<FormatFeature> needed = new ArrayList<>();
    if (descriptor instanceof Relation relation) {
      for (Definition definition : Definition.of(relation)) {
        DefinitionTree.any(
            definition,
            node -> {
              needed.add(featureOf(node));
              return false;
            });
      }
    }
    return needed.stream().reduce(FormatFeature.BASE, FormatFeature::later);
  }

  private static FormatFeature featureOf(Node node) {
    return switch (node) {
      case Expr.Call call -> featureOfFunction(call.simpleName());
      case Expr.Cast cast
          when cast.type().kind() == TypeKind.JSONPATH
              && cast.operand() instanceof Expr.Literal path ->
          JsonPath.featureOf(path.text());
      case Expr.Cast cast -> featureOf(cast.type());
      default -> FormatFeature.BASE;
    };
  }

  /// The parser leaves the names of newer types unresolved, since a user's type may have the same
  /// name.
  private static FormatFeature featureOf(SqlType written) {
    SqlType type = written.isArray() ? written.elementType() : written;
    if (type.user() instanceof UserType.Name name
        && name.parts().size() == 2
        && ListedRelations.ALL
            .relation(name.parts().getFirst(), name.parts().getLast())
            .isPresent()) {
      return FormatFeature.TOOL_FUNCTIONS;
    }
    SqlType builtIn =
        type.user() instanceof UserType.Name name ? SqlType.fromName(name.parts().getLast()) : type;
    return builtIn == null ? FormatFeature.BASE : builtIn.feature();
  }

  /// The feature of the oldest function of that name.
  private static FormatFeature featureOfFunction(String name) {
    return FunctionLibrary.functions(name).stream()
        .map(Function::feature)
        .min(Comparator.naturalOrder())
        .orElse(FormatFeature.BASE);
  }
}
