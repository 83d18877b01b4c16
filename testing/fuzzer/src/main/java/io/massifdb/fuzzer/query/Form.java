package io.massifdb.fuzzer.query;

import java.util.List;
import java.util.stream.Stream;

/// A kind of case that takes a statement of a special shape, or several statements.
public enum Form {
  /// Set-returning functions whose arguments are sub-queries.
  SET_FUNCTIONS,
  /// Searches and changes through GIN and GiST indexes and exclusion constraints.
  INVERTED_INDEXES,
  /// Text search, trigrams, `hstore` and `ltree`, with and without an index.
  SEARCH,
  /// A query and a change under generated policies.
  POLICIES,
  /// A function with a generated body, and a query that calls it.
  ROUTINES,
  /// A change and a query of a partitioned table.
  PARTITIONS,

  /// DDL, a change and a query of tables that inherit from each other.
  INHERITANCE,
  /// Queries over ranges, bit strings, money, boxes and collated strings.
  TYPES,
  /// Whole rows and their expansion, as in `(r).*`.
  RECORDS,
  /// Calls of `nextval`, which are counted afterwards.
  VOLATILE_CALLS,
  /// Changes of a table with triggers and a deferrable key.
  TRIGGERS,
  /// A view that is read after its tables were altered, renamed or dropped.
  VIEWS_AND_DDL,
  /// Values that are equal but differ in form, and conditions that tell them apart.
  EQUAL_VALUES,
  /// IN lists of columns and constants whose types differ.
  MIXED_COMPARISONS,
  /// Names, order and lifetime of `ctid`, `xmin` and `tableoid`.
  SYSTEM_COLUMNS,
  /// Infinite intervals, the provider `builtin`, and searches under nondeterministic collations.
  NEWER_VALUES,
  /// The constructors and query functions of SQL/JSON, and JSON_TABLE.
  SQL_JSON,
  /// Temporal keys, NOT ENFORCED, and NOT NULL constraints that are NOT VALID.
  NEWER_CONSTRAINTS;

  /// @param newerSql whether to include the forms that need PostgreSQL 18
  public static List<Form> all(boolean newerSql) {
    return Stream.of(values())
        .filter(it -> (it != NEWER_VALUES && it != SQL_JSON && it != NEWER_CONSTRAINTS) || newerSql)
        .toList();
  }
}
