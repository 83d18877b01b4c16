package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.codec.DescriptorFormatCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.catalog.routine.AggregateParts;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.function.OperatorFunctions;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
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

    return FormatFeature.later(
        DescriptorFormatCodec.featureOf(descriptor),
        descriptor instanceof RoutineDescriptor routine
            ? FormatFeature.later(featureOfParts(routine), featureOfNames(routine))
            : featureOfNames(descriptor));
  }

  /// Aggregates and operators refer to built-in functions by name.
  private static FormatFeature featureOfParts(RoutineDescriptor routine) {
    if (routine.isOperator() && routine.functionId() == 0) {
      return FunctionLibrary.functions(routine.body().source()).stream()
          .filter(it -> CatalogRoutines.areSame(it.arguments(), routine.inputTypes()))
          .map(Function::feature)
          .reduce(FormatFeature.BASE, FormatFeature::later);
    }
    AggregateParts parts = routine.body().aggregate();
    if (parts == null) {
      return FormatFeature.BASE;
    }
    return Stream.of(parts.transition(), parts.finish(), parts.combine())
        .filter(Objects::nonNull)
        .filter(it -> it.id() == 0)
        .map(it -> featureOfFunction(OperatorFunctions.entry(it.name())))
        .reduce(FormatFeature.BASE, FormatFeature::later);
  }

  /// Only the binder can tell which operator or overload a definition means.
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
    return resolutions.feature();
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
      case Expr.Cast cast -> featureOf(cast.type());
      default -> FormatFeature.BASE;
    };
  }

  /// The parser leaves the names of newer types unresolved, since a user's type may have the same
  /// name.
  private static FormatFeature featureOf(SqlType written) {
    SqlType type = written.isArray() ? written.elementType() : written;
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
