package io.massifdb.catalog.codec;

import com.google.protobuf.Message;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.expression.collect.Each;
import java.util.List;

/// Finds a text in a descriptor. The stored message is searched, so no kind of text is missed.
public final class DescriptorTextCodec {
  private DescriptorTextCodec() {}

  /// Whether the text is the whole value of any field, such as a comment or a default.
  public static boolean holds(Descriptor descriptor, String text) {
    return isIn(DescriptorCodec.message(descriptor), text);
  }

  private static boolean isIn(Object value, String text) {
    return switch (value) {
      case Message message -> Each.any(message.getAllFields().values(), it -> isIn(it, text));
      case List<?> values -> Each.any(values, it -> isIn(it, text));
      default -> value.equals(text);
    };
  }
}
