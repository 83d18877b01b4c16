package io.massifdb.catalog.codec;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.proto.CatalogProto;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.kvapi.FormatFeature;
import java.util.List;

/// Finds the format feature that a node needs to understand a descriptor. An older node would skip
/// unknown fields, and so ignore a trigger or a policy. The answer is derived from the stored
/// message, so a new feature cannot omit its version gate.
public final class DescriptorFormatCodec {

  private DescriptorFormatCodec() {}

  public static FormatFeature featureOf(Descriptor descriptor) {
    return ofValue(DescriptorCodec.message(descriptor));
  }

  private static FormatFeature ofValue(Object value) {
    return switch (value) {
      case CatalogProto.Type.BuiltIn type ->
          FormatFeature.later(TypeKind.valueOf(type.getKind()).feature(), ofFields(type));

      case Message message -> ofFields(message);
      case List<?> values ->
          values.stream()
              .map(DescriptorFormatCodec::ofValue)
              .reduce(FormatFeature.BASE, FormatFeature::later);
      case EnumValueDescriptor constant -> ofNumber(constant.getNumber());
      default -> FormatFeature.BASE;
    };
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
