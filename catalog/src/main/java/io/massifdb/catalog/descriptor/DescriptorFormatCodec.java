package io.massifdb.catalog.descriptor;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.massifdb.catalog.proto.CatalogProto;
import io.massifdb.expression.type.TypeKind;
import java.util.List;
import java.util.Map;

/// Finds out whether a node of the previous format version understands a descriptor. Such a node
/// would skip the fields that it does not know, and so write past a trigger or read past a policy.
/// The stored message decides, so that no new feature can forget its gate.
public final class DescriptorFormatCodec {
  /// The format version that last added to descriptors.
  public static final int NEWEST = 6;

  /// Its fields and enum constants have this number or a higher one.
  private static final int FIRST_NUMBER = 140;

  private DescriptorFormatCodec() {}

  public static boolean needsNewest(Descriptor descriptor) {
    return isNew(DescriptorCodec.message(descriptor));
  }

  private static boolean isNew(Object value) {
    return switch (value) {
      case CatalogProto.Type.BuiltIn type when TypeKind.valueOf(type.getKind()).since() >= NEWEST ->
          true;
      case Message message ->
          message.getAllFields().entrySet().stream().anyMatch(DescriptorFormatCodec::isNewField);
      case List<?> values -> values.stream().anyMatch(DescriptorFormatCodec::isNew);
      case EnumValueDescriptor constant -> constant.getNumber() >= FIRST_NUMBER;
      default -> false;
    };
  }

  private static boolean isNewField(Map.Entry<FieldDescriptor, Object> field) {
    return field.getKey().getNumber() >= FIRST_NUMBER || isNew(field.getValue());
  }
}
