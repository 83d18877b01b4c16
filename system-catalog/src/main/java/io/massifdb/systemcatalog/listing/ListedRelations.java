package io.massifdb.systemcatalog.listing;

import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.SystemColumn;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.context.SystemRelations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The system tables as `columns.txt` lists them: oids, table or view, columns. The file was taken
/// from a PostgreSQL 15, so that clients that read columns by name or by number find them all.
public final class ListedRelations implements SystemRelations {
  private static final String KEY = "key:";

  public static final ListedRelations ALL = new ListedRelations();

  private final Map<List<String>, SystemRelation> byName = new LinkedHashMap<>();

  private ListedRelations() {
    String text = String.join("\n", ResourceLines.of("columns.txt"));
    // An indented line continues the entry above it.
    for (String entry : text.split("\n(?! )", -1)) {
      String[] parts = entry.split("\n +", 2);
      List<String> head = List.of(parts[0].split(" +", -1));
      byName.put(
          head.subList(0, 2),
          new SystemRelation(
              head.get(0),
              head.get(1),
              Integer.parseInt(head.get(2)),
              head.get(3).equals("view"),
              head.getLast().equals("yields"),
              Stream.of(parts[1].split("\\s+", -1)).map(ListedRelations::column).toList(),
              key(head)));
    }
  }

  @Override
  public Optional<SystemRelation> relation(String schema, String name) {
    return Optional.ofNullable(byName.get(List.of(schema, name)));
  }

  public List<SystemRelation> list() {
    return List.copyOf(byName.values());
  }

  private static List<String> key(List<String> head) {
    return head.stream()
        .filter(it -> it.startsWith(KEY))
        .flatMap(it -> Stream.of(it.substring(KEY.length()).split(",", -1)))
        .toList();
  }

  private static SystemColumn column(String word) {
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
