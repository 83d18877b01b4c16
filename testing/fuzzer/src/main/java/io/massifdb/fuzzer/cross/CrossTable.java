package io.massifdb.fuzzer.cross;

import java.util.ArrayList;
import java.util.List;

/// The generator's model of a table. All tables have the columns of [#COLUMNS], with different
/// types, defaults and constraints, so that any statement fits any table.
final class CrossTable {
  /// The columns that statements assign.
  static final List<String> COLUMNS =
      List.of("id", "k", "u", "pos", "s", "span", "flag", "n", "ref", "refk", "code", "x");

  record Partition(String name, String bound) {}

  final String name;
  final String owner;
  final List<Partition> partitions = new ArrayList<>();
  final List<String> freeBounds = new ArrayList<>();
  final List<String> views = new ArrayList<>();
  final List<String> constraints = new ArrayList<>();
  final List<String> indexes = new ArrayList<>();
  final List<String> triggers = new ArrayList<>();
  final List<String> policies = new ArrayList<>();
  final List<String> addedColumns = new ArrayList<>();

  /// The columns that every unique key must include.
  final List<String> partitionKey = new ArrayList<>();

  /// Literals that fit the type of the column `x`.
  List<String> literals = List.of();

  /// The columns of a primary key that is not deferrable, or empty.
  String key = "";

  /// The name of its foreign key, unless that is temporal: when PostgreSQL 18.6 enforces such a key
  /// again, it accepts periods that are only partly covered.
  String foreignKey = "";

  /// Whether it has a temporal key of `k` and `span`.
  boolean temporal;

  boolean uniqueCode;
  boolean identity;
  boolean hasDefaultPartition;
  int lastId;

  CrossTable(String name, String owner) {
    this.name = name;
    this.owner = owner;
  }

  boolean isPartitioned() {
    return !partitionKey.isEmpty();
  }

  /// The column list of a unique key that begins with this column or expression.
  String uniqueKey(String first) {
    List<String> columns = new ArrayList<>(List.of(first));
    partitionKey.stream().filter(column -> !column.equals(first)).forEach(columns::add);
    return String.join(", ", columns);
  }
}
