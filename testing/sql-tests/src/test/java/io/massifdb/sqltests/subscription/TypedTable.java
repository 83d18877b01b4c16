package io.massifdb.sqltests.subscription;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// A generated table whose columns `k`, `a` and `b` have other types on the subscriber.
///
/// `id` is the number behind the key `k`. `stamp` is new for each write, since PostgreSQL takes any
/// of several rows that are merely equal, and MassifDB prefers the identical one.
final class TypedTable {
  private static final int IDS = 12;

  final String name;
  private final Random random;
  private final ColumnPair k;
  private final ColumnPair a;
  private final ColumnPair b;
  private final Identity identity;

  private enum Identity {
    KEY,
    KEY_WITH_ID,
    FULL_WITH_LOCAL_KEY,
    FULL
  }

  TypedTable(String name, Random random, boolean keyless) {
    this.name = name;
    this.random = random;
    this.k = ColumnPair.pick(random);
    this.a = ColumnPair.pick(random);
    this.b = ColumnPair.pick(random);
    this.identity = keyless ? Identity.FULL : Identity.values()[random.nextInt(4)];
  }

  boolean hasLocalKey() {
    return identity != Identity.FULL;
  }

  String onPublisher() {
    return "CREATE TABLE %s (id int, stamp int, k %s, a %s, b %s%s)%s"
        .formatted(name, k.remote(), a.remote(), b.remote(), key(), fullIdentity());
  }

  private String key() {
    return switch (identity) {
      case KEY, FULL_WITH_LOCAL_KEY -> ", PRIMARY KEY (k)";
      case KEY_WITH_ID -> ", PRIMARY KEY (k, id)";
      case FULL -> "";
    };
  }

  private String fullIdentity() {
    return identity == Identity.FULL || identity == Identity.FULL_WITH_LOCAL_KEY
        ? "; ALTER TABLE " + name + " REPLICA IDENTITY FULL"
        : "";
  }

  List<String> onSubscriber() {
    String create =
        "CREATE TABLE %s (b %s, k %s, a %s, stamp int, id int%s)"
            .formatted(name, b.local(), k.local(), a.local(), key());
    boolean mayPartition = identity == Identity.KEY_WITH_ID || identity == Identity.FULL;
    if (!mayPartition || random.nextInt(3) == 0) {
      return List.of(create);
    }
    boolean hashed = random.nextBoolean();
    List<String> bounds =
        hashed
            ? List.of(
                "FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
                "FOR VALUES WITH (MODULUS 2, REMAINDER 1)")
            : List.of("FOR VALUES FROM (0) TO (6)", "DEFAULT");
    List<String> statements = new ArrayList<>();
    statements.add(create + " PARTITION BY " + (hashed ? "HASH" : "RANGE") + " (id)");
    for (int i = 0; i < bounds.size(); i++) {
      statements.add(
          "CREATE TABLE %s_%d PARTITION OF %s %s".formatted(name, i, name, bounds.get(i)));
    }
    return Collections.unmodifiableList(statements);
  }

  String insert() {
    int id = id();
    return insert(id, free(id));
  }

  private String insert(int id, String condition) {
    return "INSERT INTO %s SELECT %d, nextval('stamps'), %s, %s, %s WHERE %s ON CONFLICT DO NOTHING"
        .formatted(name, id, k.value(id, random), other(a), other(b), condition);
  }

  /// Returns a statement, or several, for the publisher.
  String write() {
    int id = id();
    int next = id();
    String update = "UPDATE " + name + " SET stamp = nextval('stamps'), ";
    String row = " WHERE id = " + id;
    return switch (random.nextInt(12)) {
      case 0, 1, 2 -> insert();
      case 3, 4 -> update + "a = " + other(a) + row;
      case 5 -> update + "b = " + other(b) + " WHERE id % 2 = " + id % 2;
      case 6 -> update + "k = " + k.value(id, random) + row;
      case 7 ->
          update
              + "id = %d, k = %s%s AND %s".formatted(next, k.value(next, random), row, free(next));
      case 8 -> "DELETE FROM " + name + row;
      case 9 -> "DELETE FROM " + name + row + "; " + insert(id, "true");
      case 10 ->
          random.nextInt(40) == 0 ? insert(id, "true") : "UPDATE " + name + " SET a = a" + row;
      default -> random.nextInt(4) == 0 ? "TRUNCATE " + name : replacement();
    };
  }

  /// The subscriber then gets the changes of one table under two ids.
  private String replacement() {
    return ("CREATE TABLE twin (LIKE %1$s INCLUDING ALL); INSERT INTO twin TABLE %1$s;"
            + " DROP TABLE %1$s; ALTER TABLE twin RENAME TO %1$s%2$s;"
            + " ALTER PUBLICATION compared ADD TABLE %1$s")
        .formatted(name, fullIdentity());
  }

  private String free(int id) {
    return "NOT EXISTS (SELECT FROM %s WHERE id = %d)".formatted(name, id);
  }

  private String other(ColumnPair column) {
    return random.nextInt(8) == 0 ? "NULL" : column.value(id(), random);
  }

  private int id() {
    return 1 + random.nextInt(IDS);
  }
}
