package io.massifdb.expression.json;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.value.NumberText;
import io.massifdb.kvapi.admission.Work;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Finds the parts of jsonb values in their stored bytes, without parsing the rest or allocating.
///
/// A stored value is the UTF-8 text that [JsonText#write] makes. That text has no repeated keys,
/// has one blank behind each `,` and `:`, and spells each string in one way, so equal strings have
/// equal bytes. A part is named by the offset of its first byte. One thread uses a reader at a
/// time.
public final class JsonbReader {
  /// The offset of a part that is not there.
  public static final int ABSENT = -1;

  /// The length of `", "` and of `": "`.
  private static final int SEPARATOR = 2;

  private static final int STEPS_PER_CHECKPOINT = 4096;

  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  /// A one in each byte of a word.
  private static final long ONES = 0x0101010101010101L;

  private static final Pattern INDEX = Pattern.compile("[-+]?\\d{1,9}");

  private final byte[] data;

  /// Caches the encoded keys of a path, which are looked up in every document.
  private final Map<String, byte[]> spellings = new HashMap<>();

  /// No value of the present document reaches beyond this offset.
  private int limit;

  private int steps;

  public JsonbReader(byte[] data) {
    this.data = data;
  }

  /// Selects the document between the offsets, and returns the offset of its root.
  public int open(int start, int end) {
    limit = end;
    return start;
  }

  /// A key or a string as a document spells it, with its quotes.
  public static byte[] spelled(String text) {
    StringBuilder quoted = new StringBuilder();
    JsonText.quote(quoted, text);
    return quoted.toString().getBytes(StandardCharsets.UTF_8);
  }

  /// Parses a path step as an array index; null if it is not a number.
  public static @Nullable Integer index(String step) {
    return INDEX.matcher(step).matches() ? Integer.valueOf(step) : null;
  }

  public boolean isObject(int value) {
    return data[value] == '{';
  }

  public boolean isArray(int value) {
    return data[value] == '[';
  }

  public boolean isString(int value) {
    return data[value] == '"';
  }

  public boolean isNull(int value) {
    return data[value] == 'n';
  }

  /// Returns the offset just past a value.
  public int end(int value) {
    step();
    if (isString(value)) {
      return endOfString(value);
    }
    if (isObject(value) || isArray(value)) {
      return endOfContainer(value);
    }
    int at = value + 1;
    while (at < limit && data[at] != ',' && data[at] != '}' && data[at] != ']') {
      at++;
    }
    return at;
  }

  private int endOfString(int string) {
    int at = quoteOrEscape(string + 1);
    while (data[at] != '"') {
      at = quoteOrEscape(at + 2);
    }
    return at + 1;
  }

  /// The first `"` or `\` from an offset within a string on. It looks at eight bytes at a time.
  private int quoteOrEscape(int from) {
    int at = from;
    for (; at <= data.length - Long.BYTES; at += Long.BYTES) {
      long word = (long) WORDS.get(data, at);
      long found = zeroBytes(word ^ ('"' * ONES)) | zeroBytes(word ^ ('\\' * ONES));
      if (found != 0) {
        return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
      }
    }
    while (data[at] != '"' && data[at] != '\\') {
      at++;
    }
    return at;
  }

  /// The lowest bit that is set in the result lies in the word's first byte that is zero.
  private static long zeroBytes(long word) {
    return (word - ONES) & ~word & (ONES << 7);
  }

  private int endOfContainer(int container) {
    int at = container + 1;
    for (int depth = 1; depth > 0; step()) {
      byte next = data[at];
      at = next == '"' ? endOfString(at) : at + 1;
      if (next == '{' || next == '[') {
        depth++;
      } else if (next == '}' || next == ']') {
        depth--;
      }
    }
    return at;
  }

  /// Checks periodically for cancellation within a large document.
  private void step() {
    if (++steps % STEPS_PER_CHECKPOINT == 0) {
      Work.checkpoint();
    }
  }

  /// The first element of an array, or the first key of an object.
  private int first(int container) {
    byte next = data[container + 1];
    return next == '}' || next == ']' ? ABSENT : container + 1;
  }

  /// Returns the next element after an element, or the next key after a field's value.
  private int next(int value) {
    int end = end(value);
    return data[end] == ',' ? end + SEPARATOR : ABSENT;
  }

  private int valueOf(int key) {
    return endOfString(key) + SEPARATOR;
  }

  /// The value of an object's field.
  ///
  /// @param key see [#spelled]
  public int field(int value, byte[] key) {
    return isObject(value) ? field(value, key, 0, key.length) : ABSENT;
  }

  private int field(int object, byte[] keys, int from, int to) {
    for (int key = first(object); key != ABSENT; ) {
      int end = endOfString(key);
      if (end - key == to - from
          && data[key + 1] == keys[from + 1]
          && Arrays.equals(data, key, end, keys, from, to)) {
        return end + SEPARATOR;
      }
      if (end - key > to - from && !hasEscapes(key, end)) {
        return ABSENT; // Keys are ordered by their length.
      }
      key = next(end + SEPARATOR);
    }
    return ABSENT;
  }

  /// An element of an array; a negative index counts from the end.
  public int element(int array, int index) {
    int place = index < 0 ? length(array) + index : index;
    int element = place < 0 ? ABSENT : first(array);
    for (; element != ABSENT && place > 0; place--) {
      element = next(element);
    }
    return element;
  }

  private int length(int array) {
    int length = 0;
    for (int element = first(array); element != ABSENT; element = next(element)) {
      length++;
    }
    return length;
  }

  /// The operator `?`: whether the string is a key of the value, an element of it, or the value.
  ///
  /// @param string see [#spelled]
  public boolean has(int value, byte[] string) {
    if (isObject(value)) {
      return field(value, string) != ABSENT;
    }
    if (!isArray(value)) {
      return isSpelled(value, string);
    }
    for (int element = first(value); element != ABSENT; element = next(element)) {
      if (isSpelled(element, string)) {
        return true;
      }
    }
    return false;
  }

  private boolean isSpelled(int value, byte[] string) {
    return isString(value)
        && Arrays.equals(data, value, endOfString(value), string, 0, string.length);
  }

  /// The operator `@>` between the roots of two documents. Only at the root does an array contain a
  /// scalar.
  public boolean contains(int root, JsonbReader other, int part) {
    boolean isScalar = !other.isArray(part) && !other.isObject(part);
    return (isScalar && isArray(root)) ? anyCovers(root, other, part) : covers(root, other, part);
  }

  private boolean covers(int whole, JsonbReader other, int part) {
    if (other.isObject(part)) {
      return isObject(whole) && coversFields(whole, other, part);
    }
    if (other.isArray(part)) {
      return isArray(whole) && coversElements(whole, other, part);
    }
    if (isObject(whole) || isArray(whole)) {
      return false;
    }
    return Arrays.equals(
        data, whole, significantEnd(whole), other.data, part, other.significantEnd(part));
  }

  private boolean coversFields(int object, JsonbReader other, int part) {
    for (int key = other.first(part); key != ABSENT; ) {
      int wanted = other.valueOf(key);
      int found = field(object, other.data, key, wanted - SEPARATOR);
      if (found == ABSENT || !covers(found, other, wanted)) {
        return false;
      }
      key = other.next(wanted);
    }
    return true;
  }

  private boolean coversElements(int array, JsonbReader other, int part) {
    for (int wanted = other.first(part); wanted != ABSENT; wanted = other.next(wanted)) {
      if (!anyCovers(array, other, wanted)) {
        return false;
      }
    }
    return true;
  }

  private boolean anyCovers(int array, JsonbReader other, int part) {
    for (int element = first(array); element != ABSENT; element = next(element)) {
      if (covers(element, other, part)) {
        return true;
      }
    }
    return false;
  }

  /// The end of a scalar without the zeros behind a number's point, since 1.50 equals 1.5.
  private int significantEnd(int scalar) {
    int end = end(scalar);
    if (data[end - 1] != '0' || !holds(scalar, end, '.')) {
      return end;
    }
    while (data[end - 1] == '0') {
      end--;
    }
    return data[end - 1] == '.' ? end - 1 : end;
  }

  /// Whether the bytes between a string's quotes differ from its text.
  public boolean hasEscapes(int string, int end) {
    return holds(string, end, '\\');
  }

  private boolean holds(int from, int to, char wanted) {
    for (int at = from; at < to; at++) {
      if (data[at] == wanted) {
        return true;
      }
    }
    return false;
  }

  /// The value as [JsonText#parse] gives it.
  public Object parse(int value) {
    int end = end(value);
    if (isString(value) && !hasEscapes(value, end)) {
      return text(value + 1, end - 1);
    }
    boolean isNumber = data[value] == '-' || (data[value] >= '0' && data[value] <= '9');
    String json = text(value, end);
    return isNumber ? NumberText.parseNumeric(json) : JsonText.parse(json);
  }

  private String text(int from, int to) {
    Headroom.require(to - from);
    return new String(data, from, to - from, StandardCharsets.UTF_8);
  }

  /// As [#parse], but an object parses a field only when somebody asks for it. The result is valid
  /// until the next [#open].
  Object parseLazily(int value) {
    if (!isArray(value)) {
      return isObject(value) ? new LazyObject(value) : parse(value);
    }
    List<Object> elements = new ArrayList<>();
    for (int element = first(value); element != ABSENT; element = next(element)) {
      Headroom.requireNext(elements.size());
      elements.add(isObject(element) ? new LazyObject(element) : parse(element));
    }
    return elements;
  }

  private final class LazyObject extends AbstractMap<String, Object> {
    private final int object;

    /// A filter of a path may ask for the same field once for each element of an array. Most paths
    /// ask for one field, which an immutable map holds more cheaply.
    private Map<String, Optional<Object>> fields = Map.of();

    private @Nullable Map<String, Object> whole;

    LazyObject(int object) {
      this.object = object;
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
      if (!(key instanceof String name)) {
        return null;
      }
      Optional<Object> value = fields.get(name);
      if (value == null) {
        value = find(name);
        if (fields.isEmpty()) {
          fields = Map.of(name, value);
        } else {
          fields = fields.size() == 1 ? new HashMap<>(fields) : fields;
          fields.put(name, value);
        }
      }
      return value.orElse(null);
    }

    private Optional<Object> find(String name) {
      int value = field(object, spellings.computeIfAbsent(name, JsonbReader::spelled));
      return value == ABSENT ? Optional.empty() : Optional.of(parseLazily(value));
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
      return get(key) != null;
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
      if (whole == null) {
        whole = JsonText.copy((Map<?, ?>) parse(object));
      }
      return whole.entrySet();
    }
  }
}
