package io.massifdb.catalog.codec;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.proto.CatalogProto;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import java.util.List;

/// Finds the format feature that a node needs to understand a descriptor. An older node would skip
/// unknown fields, and so ignore a trigger or a policy. The answer is derived from the stored
/// message, so a new feature cannot omit its version gate.
public final class DescriptorFormatCodec {

  private DescriptorFormatCodec() {}

  public static FormatFeature featureOf(Descriptor descriptor) {
    return FormatFeature.later(
        ofValue(DescriptorCodec.message(descriptor)), ofOperatorClasses(descriptor));
  }

  private static FormatFeature ofValue(Object value) {
    return switch (value) {
      case CatalogProto.Type.BuiltIn type ->
          FormatFeature.later(TypeKind.valueOf(type.getKind()).feature(), ofFields(type));
      case CatalogProto.Database.Extension installed ->
          FormatFeature.later(ofExtension(installed.getName()), ofFields(installed));
      case Message message -> ofFields(message);
      case List<?> values ->
          values.stream()
              .map(DescriptorFormatCodec::ofValue)
              .reduce(FormatFeature.BASE, FormatFeature::later);
      case EnumValueDescriptor constant -> ofNumber(constant.getNumber());
      default -> FormatFeature.BASE;
    };
  }

  private static FormatFeature ofExtension(String name) {
    Extension extension = Extension.named(name);
    return extension == null ? FormatFeature.BASE : extension.feature();
  }

  /// An index can name an extension's operator class in `pg_catalog` without having installed it.
  private static FormatFeature ofOperatorClasses(Descriptor descriptor) {
    FormatFeature needed = FormatFeature.BASE;
    if (descriptor instanceof TableDescriptor table) {
      for (IndexDescriptor index : table.allIndexes()) {
        IndexMethod method = index.method();
        for (int i = 0; method != null && i < method.classes().size(); i++) {
          OperatorClass named = method.operatorClass(i);
          if (named != null) {
            needed = FormatFeature.later(needed, ofExtension(named.extension()));
          }
        }
      }
    }
    return needed;
  }

  private static FormatFeature ofFields(Message message) {
    return message.getAllFields().entrySet().stream()
        .map(it -> FormatFeature.later(ofNumber(it.getKey().getNumber()), ofValue(it.getValue())))
        .reduce(FormatFeature.BASE, FormatFeature::later);
  }

  /// Each format version numbers its fields and enum constants in a block of its own. The previous
  /// release knows all below 7000.
  private static FormatFeature ofNumber(int number) {
    return number >= 7000 ? FormatFeature.newest() : FormatFeature.BASE;
  }
}
