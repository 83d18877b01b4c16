package io.massifdb.catalog.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.proto.CatalogProto.Stored;
import io.massifdb.expression.text.Texts;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/// Changes the ids of objects in a descriptor's stored form, so that everything else stays as it
/// is, whichever fields descriptors have. The ids within types and within the texts of definitions
/// are left to the caller.
public final class DescriptorIdCodec {
  /// The fields of `descriptor.proto` that hold the id of an object. A test lists the others.
  private static final Set<String> ID_FIELDS =
      Set.copyOf(
          Texts.words(
              """
              id oid database_id schema_id object_id role_id grantor_id owner_id owner_table_id
              function_id owned_sequence_id referenced_table_id table_id parent_id leaves_id
              parent_oid publication_id base_domain_id source target later_key_ids
              parent_ids child_ids
              """));

  private DescriptorIdCodec() {}

  /// The descriptor of a database, schema, role, table or sequence with other ids.
  ///
  /// @param ids is not asked for 0, which stands for none
  public static Descriptor renumbered(Descriptor descriptor, LongUnaryOperator ids) {
    byte[] bytes = DescriptorCodec.encode(descriptor);
    try {
      Message stored = renumbered(Stored.parser().parseFrom(bytes, 1, bytes.length - 1), ids);
      return DescriptorCodec.decode(
          ByteString.copyFrom(bytes, 0, 1).concat(stored.toByteString()).toByteArray());
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError("a descriptor cannot be read back", e);
    }
  }

  private static Message renumbered(Message message, LongUnaryOperator ids) {
    Message.Builder changed = message.toBuilder();
    message
        .getAllFields()
        .forEach((field, value) -> {
          if (value instanceof List<?> values) {
            changed.setField(field, values.stream().map(it -> value(field, it, ids)).toList());
          } else {
            changed.setField(field, value(field, value, ids));
          }
        });
    return changed.build();
  }

  private static Object value(FieldDescriptor field, Object value, LongUnaryOperator ids) {
    if (value instanceof Message part) {
      return renumbered(part, ids);
    }
    return isId(field) && value instanceof Long id && id > 0 ? ids.applyAsLong(id) : value;
  }

  /// Columns and indexes are numbered within their table, with 32 bits.
  static boolean isId(FieldDescriptor field) {
    return field.getType() == FieldDescriptor.Type.INT64 && ID_FIELDS.contains(field.getName());
  }
}
