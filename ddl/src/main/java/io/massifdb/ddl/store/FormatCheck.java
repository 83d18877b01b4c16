package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.dependency.Definition;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.DescriptorFormatCodec;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.expression.codec.KeyCodec;
import io.massifdb.expression.function.Function;
import io.massifdb.expression.function.FunctionLibrary;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import java.util.Arrays;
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

  /** Views, defaults and checks name built-in functions and types in their text. */
  private static boolean namesNew(Descriptor descriptor) {
    return descriptor instanceof Relation relation
        && Definition.of(relation).stream().anyMatch(it -> namesNew(it.text()));
  }

  private static boolean namesNew(String sql) {
    List<SqlToken> tokens = Lexer.tokens(sql).tokens();
    for (int i = 1; i < tokens.size(); i++) {
      SqlToken first = tokens.get(i - 1);
      SqlToken second = tokens.get(i);
      if ((second.image.equals("(") && isNewFunction(first.value))
          || (first.image.equals("::") && isNewType(second.value))) {
        return true;
      }
    }
    return false;
  }

  private static boolean isNewFunction(String name) {
    List<Function> overloads = FunctionLibrary.functions(name);
    return !overloads.isEmpty()
        && overloads.stream().allMatch(it -> it.feature() != FormatFeature.BASE);
  }

  private static boolean isNewType(String name) {
    return Arrays.stream(TypeKind.values())
        .anyMatch(it -> it.feature() != FormatFeature.BASE && it.catalogName().equals(name));
  }
}
