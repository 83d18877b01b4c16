package io.massifdb.systemcatalog.listing;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.context.SystemRelations;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The system tables as `columns.txt` lists them: oids, table or view, columns. The file follows
/// PostgreSQL, so that clients that read columns by name or by number find them all.
///
/// A table or a column may be marked as existing only from or until a version. A table's rows are
/// built once for all versions, with the columns of the oldest first, and a query sees only the
/// columns of its version.
public final class ListedRelations implements SystemRelations {
  private static final String KEY = "key:";

  public static final ListedRelations ALL = new ListedRelations();

  private final Map<List<String>, Listed> byName = new LinkedHashMap<>();

  /// @param merged has the columns of all versions
  private record Listed(SystemRelation merged, Map<PostgresVersion, SystemRelation> versions) {}

  private ListedRelations() {
    String text = String.join("\n", ResourceLines.of("columns.txt"));
    // An indented line continues the entry above it.
    for (String entry : text.split("\n(?! )", -1)) {
      String[] parts = entry.split("\n +", 2);
      List<String> head = List.of(parts[0].split(" +", -1));
      byName.put(head.subList(0, 2), listed(head, List.of(parts[1].split("\\s+", -1))));
    }
  }

  @Override
  public Optional<SystemRelation> relation(String schema, String name, PostgresVersion version) {
    return find(schema, name).map(it -> it.versions().get(version));
  }

  /// Returns a table of any version, with the columns of all.
  public Optional<SystemRelation> merged(String schema, String name) {
    return find(schema, name).map(Listed::merged);
  }

  /// Returns the tables of all versions, as [#merged] does.
  public List<SystemRelation> list() {
    return byName.values().stream().map(Listed::merged).toList();
  }

  public List<SystemRelation> list(PostgresVersion version) {
    return byName.values().stream()
        .flatMap(it -> Stream.ofNullable(it.versions().get(version)))
        .toList();
  }

  private Optional<Listed> find(String schema, String name) {
    return Optional.ofNullable(byName.get(List.of(schema, name)));
  }

  private static Listed listed(List<String> head, List<String> words) {
    Map<PostgresVersion, SystemRelation> versions = new EnumMap<>(PostgresVersion.class);
    Map<String, SystemColumn> merged = new LinkedHashMap<>();
    for (PostgresVersion version : PostgresVersion.values()) {
      if (head.stream().allMatch(word -> VersionMark.admits(word, version))) {
        List<SystemColumn> columns = new ArrayList<>();
        words.stream()
            .filter(it -> VersionMark.admits(it, version))
            .forEach(it -> columns.add(column(it)));
        columns.forEach(column -> merged.putIfAbsent(column.name(), column));
        versions.put(version, relation(head, columns));
      }
    }
    return new Listed(relation(head, List.copyOf(merged.values())), versions);
  }

  private static SystemRelation relation(List<String> head, List<SystemColumn> columns) {
    return new SystemRelation(
        head.get(0),
        head.get(1),
        Integer.parseInt(head.get(2)),
        head.get(3).equals("view"),
        List.copyOf(columns),
        key(head));
  }

  private static List<String> key(List<String> head) {
    return head.stream()
        .filter(it -> it.startsWith(KEY))
        .flatMap(it -> Stream.of(it.substring(KEY.length()).split(",", -1)))
        .toList();
  }

  private static SystemColumn column(String marked) {
    String word = VersionMark.removed(marked);
    boolean required = word.endsWith("!");
    int colon = word.indexOf(':');
    String typeName = word.substring(colon + 1, required ? word.length() - 1 : word.length());
    SqlType type = SqlType.fromName(typeName);
    if (type == null) {
      throw new AssertionError("columns.txt has an unknown type: " + word);
    }
    return new SystemColumn(word.substring(0, colon), type, !required);
  }
}
