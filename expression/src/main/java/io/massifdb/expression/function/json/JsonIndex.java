package io.massifdb.expression.function.json;

import io.massifdb.expression.collect.RecentTexts;
import io.massifdb.expression.memory.Headroom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the parts of a document's top level. A loop or a join that asks for each part of one large
/// document takes it apart only once.
final class JsonIndex {
  /// Shorter documents are taken apart at each call.
  private static final int REMEMBERED_LENGTH_MIN = 256;

  private static final RecentTexts<JsonIndex> RECENT = new RecentTexts<>(JsonIndex::new);

  private final List<JsonParts.Part> elements;
  private final Map<String, String> fields = new HashMap<>();

  private JsonIndex(String json) {
    List<JsonParts.Part> parts = JsonParts.of(json);
    boolean isArray = JsonParts.isArray(json);
    this.elements = isArray ? parts : List.of();
    if (!isArray) {
      Headroom.requireObjects(parts.size());
      parts.forEach(part -> fields.put(part.name(), part.json()));
    }
  }

  static JsonIndex of(String json) {
    return json.length() < REMEMBERED_LENGTH_MIN ? new JsonIndex(json) : RECENT.get(json);
  }

  /// If the name occurs more than once, the last field wins.
  @Nullable String field(String name) {
    return fields.get(name);
  }

  /// A negative index counts from the end.
  @Nullable String element(int index) {
    int place = index < 0 ? elements.size() + index : index;
    return place >= 0 && place < elements.size() ? elements.get(place).json() : null;
  }
}
