package io.massifdb.catalog.descriptor;

import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Options as `pg_class.reloptions` lists them: `name=value`, in the order in which they were set.
public record OptionList(List<String> entries) {

  public static final OptionList NONE = new OptionList(List.of());

  public OptionList {
    entries = List.copyOf(entries);
  }

  public boolean isEmpty() {
    return entries.isEmpty();
  }

  public Map<String, String> values() {
    Map<String, String> values = new LinkedHashMap<>();
    for (String entry : entries) {
      int equals = entry.indexOf('=');
      values.put(entry.substring(0, equals), entry.substring(equals + 1));
    }
    return values;
  }

  /// As in PostgreSQL, an option that is set again moves to the end.
  public OptionList with(Map<String, String> set) {
    List<String> all = new ArrayList<>(without(set.keySet()).entries);
    set.forEach((name, value) -> all.add(name + "=" + value));
    return new OptionList(all);
  }

  public OptionList without(Set<String> names) {
    return new OptionList(
        Each.filter(entries, it -> !names.contains(it.substring(0, it.indexOf('=')))));
  }
}
