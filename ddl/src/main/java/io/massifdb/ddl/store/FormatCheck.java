package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.codec.DescriptorFormatCodec;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.UserType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.Node;
import java.util.List;
import java.util.stream.Stream;

/** Keeps what the last release cannot read out of the catalog until the upgrade is finalized. */
final class FormatCheck {
  private FormatCheck() {}

  static void require(CatalogSnapshot before, CatalogSnapshot after, ClusterVersion version) {
    if (version.confirmActive(FormatFeature.newest())) {
      return;
    }
    for (DescriptorChange change : after.changesSince(before)) {
      Descriptor changed = change.after();
      if (changed != null) {
        version.require(featureOf(changed), "this definition of \"" + changed.name() + "\"");
      }
    }
  }

  private static FormatFeature featureOf(Descriptor descriptor) {
    FormatFeature feature = DescriptorFormatCodec.featureOf(descriptor);
    if (namesNew(descriptor) || hasCompositeKey(descriptor)) {
      feature = FormatFeature.later(feature, FormatFeature.APPLICATION_TYPES);
    }
    if (isViewWithDefault(descriptor)) {
      feature = FormatFeature.later(feature, FormatFeature.APPLICATION_OBJECTS);
    }
    return feature;
  }

  private static boolean hasCompositeKey(Descriptor descriptor) {
    return descriptor instanceof TableDescriptor table
        && Stream.concat(Stream.of(table.primary()), table.indexes().stream())
            .flatMap(index -> index.columns().stream())
            .map(key -> table.column(key.columnId()).type())
            .anyMatch(type -> !KeyCodec.isSupported(type) && KeyCodec.isIndexable(type));
  }

  /** An older node would insert without the default. */
  private static boolean isViewWithDefault(Descriptor descriptor) {
    return descriptor instanceof TableDescriptor table
        && table.isView()
        && table.columns().stream().anyMatch(it -> it.defaultSql() != null);
  }

  /** Views, defaults and checks refer to built-in functions and types by name. */
  private static boolean namesNew(Descriptor descriptor) {
    return descriptor instanceof Relation relation
        && Each.any(Definition.of(relation), it -> DefinitionTree.any(it, FormatCheck::isNew));
  }

  private static boolean isNew(Node node) {
    return (node instanceof Expr.Call call && isNewFunction(call.simpleName()))
        || (node instanceof Expr.Cast cast && isNew(cast.type()));
  }

  /** The parser leaves the names of the newer types to the catalog, since users may own them. */
  private static boolean isNew(SqlType written) {
    SqlType type = written.isArray() ? written.elementType() : written;
    SqlType builtIn =
        type.user() instanceof UserType.Name name ? SqlType.fromName(name.parts().getLast()) : type;
    return builtIn != null && builtIn.feature() != FormatFeature.BASE;
  }

  private static boolean isNewFunction(String name) {
    List<Function> overloads = FunctionLibrary.functions(name);
    return !overloads.isEmpty()
        && overloads.stream().allMatch(it -> it.feature() != FormatFeature.BASE);
  }
}
