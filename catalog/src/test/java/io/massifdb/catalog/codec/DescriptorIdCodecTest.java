package io.massifdb.catalog.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.massifdb.catalog.proto.CatalogProto;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DescriptorIdCodecTest {
  /// A new field that holds an id must be renumbered by RESTORE; any other belongs in this list.
  @Test
  void everyOtherLongFieldIsKnownToHoldNoId() {
    List<String> others = new ArrayList<>();
    CatalogProto.getDescriptor().getMessageTypes().forEach(message -> collect(message, others));
    assertThat(others)
        .containsExactlyInAnyOrder(
            "Stored.version",
            "Role.valid_until",
            "Sequence.start",
            "Sequence.increment",
            "Sequence.minimum",
            "Sequence.maximum",
            "Sequence.cache",
            "Restart.value",
            "Table.truncations",
            "Label.place");
  }

  private static void collect(Descriptors.Descriptor message, List<String> into) {
    for (FieldDescriptor field : message.getFields()) {
      if (field.getJavaType() == FieldDescriptor.JavaType.LONG && !DescriptorIdCodec.isId(field)) {
        into.add(message.getName() + "." + field.getName());
      }
    }
    message.getNestedTypes().forEach(nested -> collect(nested, into));
  }
}
