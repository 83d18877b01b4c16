package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.expression.collation.BuiltInCollations;
import io.massifdb.expression.collation.Collation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the built-in ICU collations that a definition uses through the routines which it calls.
///
/// Most bodies are stored as mere text, and may build statements from strings, so this class goes
/// by their words. It can find too much, which costs one needless rebuild.
final class RoutineCollations {
  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_]+");

  /// Each built-in name has a hyphen or a capital, and so stands in quotes.
  private static final Pattern QUOTED = Pattern.compile("(?<=\")[\\w.-]+(?=\")");

  /// The routines of one database by the first word of their names.
  private record Routines(Map<String, List<RoutineDescriptor>> byWord) {
    static Routines of(CatalogSnapshot catalog, long databaseId) {
      Map<String, List<RoutineDescriptor>> byWord = new HashMap<>();
      catalog.schemas(databaseId).stream()
          .flatMap(schema -> catalog.routinesIn(schema.id()).stream())
          .forEach(routine ->
              byWord
                  .computeIfAbsent(
                      words(routine.name()).findFirst().orElse(""), _ -> new ArrayList<>())
                  .add(routine));
      return new Routines(byWord);
    }
  }

  private RoutineCollations() {}

  static Set<String> of(Definition definition, CatalogSnapshot catalog) {
    return of(referenced(definition, catalog), catalog);
  }

  static Set<String> of(List<RoutineDescriptor> called, CatalogSnapshot catalog) {
    Set<String> names = new TreeSet<>();
    Set<Long> seen = new HashSet<>();
    Deque<RoutineDescriptor> open = new ArrayDeque<>(called);
    for (RoutineDescriptor routine = open.poll(); routine != null; routine = open.poll()) {
      if (seen.add(routine.id())) {
        names.addAll(named(routine.body().source()));
        for (Definition part : Definition.of(routine)) {
          names.addAll(named(part.text()));
          open.addAll(referenced(part, catalog));
        }
        if (!routine.body().isResolved()) {
          open.addAll(mentioned(routine, catalog));
        }
      }
    }
    return names;
  }

  private static List<String> named(String source) {
    return words(source).noneMatch("collate"::equals)
        ? List.of()
        : QUOTED
            .matcher(source)
            .results()
            .flatMap(it -> Stream.ofNullable(BuiltInCollations.find(it.group())))
            .filter(it -> !it.isByCodePoints())
            .map(Collation::name)
            .toList();
  }

  private static List<RoutineDescriptor> referenced(
      Definition definition, CatalogSnapshot catalog) {
    return definition.references().stream()
        .flatMap(it -> catalog.routine(it.objectId()).stream())
        .toList();
  }

  private static List<RoutineDescriptor> mentioned(
      RoutineDescriptor caller, CatalogSnapshot catalog) {
    return catalog.schema(caller.schemaId()).stream()
        .map(schema ->
            catalog.derived(
                Routines.class, schema.databaseId(), it -> Routines.of(it, schema.databaseId())))
        .flatMap(routines ->
            words(caller.body().source())
                .distinct()
                .flatMap(word -> routines.byWord().getOrDefault(word, List.of()).stream()))
        .toList();
  }

  private static Stream<String> words(String text) {
    return WORD.matcher(text).results().map(it -> it.group().toLowerCase(Locale.ROOT));
  }
}
