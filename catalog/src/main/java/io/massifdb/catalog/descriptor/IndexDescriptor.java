package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One index, the primary one included. Immutable.
///
/// The primary index stores the whole row. A secondary index holds its key columns, the primary key
/// columns that are not among them, and `storedColumnIds` (INCLUDE) as value.
///
/// @param id stable within its table, never reused; the primary index begins with id 1
/// @param oid the index's own pg_class oid
/// @param constraint created by a PRIMARY KEY or UNIQUE constraint, whose name is the index's name
/// @param predicateSql the WHERE of a partial index as SQL text
/// @param conditionColumnId the hidden generated column that holds the predicate's truth; 0 for
///   none
/// @param primaryKey whether it is the table's PRIMARY KEY. That may be a secondary index of a
///   table whose rows lie under a hidden number
/// @param timing when its key is checked. The index of a deferrable key is not `unique`
/// @param method null for an ordered index
/// @param nullsNotDistinct UNIQUE NULLS NOT DISTINCT
/// @param predicateChanged whether a routine behind the predicate has changed since the index was
///   built, so that a row outside the predicate may have an entry
/// @param originalColumnNames what its keys and included columns were called before a column of the
///   table was renamed; empty if none was renamed
/// @param zoneRules the fingerprint of the time zone rules under which its entries were computed;
///   empty if they depend on none, or it is not recorded
public record IndexDescriptor(
    int id,
    long oid,
    String name,
    boolean unique,
    List<IndexColumn> columns,
    List<Integer> storedColumnIds,
    SchemaState state,
    boolean constraint,
    @Nullable String predicateSql,
    int conditionColumnId,
    boolean primaryKey,
    ForeignKey.Timing timing,
    boolean nullsNotDistinct,
    @Nullable IndexMethod method,
    boolean predicateChanged,
    List<String> originalColumnNames,
    String zoneRules) {

  /// The placeholder, without columns, that a view has as its primary index.
  public static final IndexDescriptor NONE =
      new IndexDescriptor(0, 0, "", false, List.of(), List.of(), SchemaState.PUBLIC, false, null);

  /// Neither partial nor the primary key.
  public IndexDescriptor(
      int id,
      long oid,
      String name,
      boolean unique,
      List<IndexColumn> columns,
      List<Integer> storedColumnIds,
      SchemaState state,
      boolean constraint,
      @Nullable String predicateSql) {
    this(
        id,
        oid,
        name,
        unique,
        columns,
        storedColumnIds,
        state,
        constraint,
        predicateSql,
        0,
        false,
        ForeignKey.Timing.NOT_DEFERRABLE,
        false,
        null,
        false,
        List.of());
  }

  /// Without a record of time zone rules.
  public IndexDescriptor(
      int id,
      long oid,
      String name,
      boolean unique,
      List<IndexColumn> columns,
      List<Integer> storedColumnIds,
      SchemaState state,
      boolean constraint,
      @Nullable String predicateSql,
      int conditionColumnId,
      boolean primaryKey,
      ForeignKey.Timing timing,
      boolean nullsNotDistinct,
      @Nullable IndexMethod method,
      boolean predicateChanged,
      List<String> originalColumnNames) {
    this(
        id,
        oid,
        name,
        unique,
        columns,
        storedColumnIds,
        state,
        constraint,
        predicateSql,
        conditionColumnId,
        primaryKey,
        timing,
        nullsNotDistinct,
        method,
        predicateChanged,
        originalColumnNames,
        "");
  }

  public IndexDescriptor {
    requireNonNull(name);
    requireNonNull(state);
    columns = List.copyOf(columns);
    storedColumnIds = List.copyOf(storedColumnIds);
    originalColumnNames = List.copyOf(originalColumnNames);
  }

  public List<Integer> columnIds() {
    return columns.stream().map(IndexColumn::columnId).toList();
  }

  public IndexDescriptor withState(SchemaState newState) {
    return edit(copy -> copy.state = newState);
  }

  /// Changing the id moves the index's entries to another key prefix.
  public IndexDescriptor withId(int newId) {
    return edit(copy -> copy.id = newId);
  }

  public IndexDescriptor withMethod(@Nullable IndexMethod newMethod) {
    return edit(copy -> copy.method = newMethod);
  }

  public boolean isForVectors() {
    return method != null && method.isForVectors();
  }

  public boolean excludes() {
    // The copy that REINDEX CONCURRENTLY builds has the entries, but is not the constraint.
    return constraint && method != null && method.excludes();
  }

  /// Whether it backs a key WITHOUT OVERLAPS, which is enforced as an exclusion constraint.
  public boolean isTemporalKey() {
    return constraint && method != null && method.withoutOverlaps();
  }

  public IndexDescriptor withName(String newName) {
    return edit(copy -> copy.name = newName);
  }

  public IndexDescriptor asConstraint(boolean asPrimaryKey) {
    return edit(copy -> {
      copy.constraint = true;
      copy.primaryKey = asPrimaryKey;
    });
  }

  public IndexDescriptor withCondition(@Nullable String newPredicateSql, int columnId) {
    return edit(copy -> {
      copy.predicateSql = newPredicateSql;
      copy.conditionColumnId = columnId;
    });
  }

  public IndexDescriptor withTiming(ForeignKey.Timing newTiming) {
    return edit(copy -> {
      copy.timing = newTiming;
      copy.unique = method == null && !newTiming.isDeferrable();
    });
  }

  /// Whether the catalogs call it unique, as they do the index of a deferrable key.
  public boolean isDeclaredUnique() {
    return unique || isTemporalKey() || (isDeferrableKey() && !excludes());
  }

  public boolean isDeferrableKey() {
    return timing.isDeferrable();
  }

  public IndexDescriptor withPredicateChanged(boolean changed) {
    return edit(copy -> copy.predicateChanged = changed);
  }

  public IndexDescriptor withZoneRules(String fingerprint) {
    return edit(copy -> copy.zoneRules = fingerprint);
  }

  public IndexDescriptor withOriginalColumnNames(List<String> names) {
    return edit(copy -> copy.originalColumnNames = names);
  }

  public IndexDescriptor withNullsNotDistinct(boolean notDistinct) {
    return edit(copy -> copy.nullsNotDistinct = notDistinct);
  }

  public IndexDescriptor withColumnReplaced(int from, int to) {
    return edit(copy -> {
      copy.columns =
          columns.stream()
              .map(key ->
                  key.columnId() == from
                      ? new IndexColumn(
                          to, key.descending(), key.nullsFirst(), key.codePointCollation())
                      : key)
              .toList();
      copy.storedColumnIds = storedColumnIds.stream().map(it -> it == from ? to : it).toList();
      copy.conditionColumnId = conditionColumnId == from ? to : conditionColumnId;
    });
  }

  /// Whether the column is in its key, stored in it, or holds its condition.
  public boolean uses(int columnId) {
    return columnIds().contains(columnId)
        || storedColumnIds.contains(columnId)
        || conditionColumnId == columnId;
  }

  private IndexDescriptor edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    int id = id();
    long oid = oid();
    String name = name();
    boolean unique = unique();
    List<IndexColumn> columns = columns();
    List<Integer> storedColumnIds = storedColumnIds();
    SchemaState state = state();
    boolean constraint = constraint();
    @Nullable String predicateSql = predicateSql();
    int conditionColumnId = conditionColumnId();
    boolean primaryKey = primaryKey();
    ForeignKey.Timing timing = timing();
    boolean nullsNotDistinct = nullsNotDistinct();
    @Nullable IndexMethod method = method();
    boolean predicateChanged = predicateChanged();
    List<String> originalColumnNames = originalColumnNames();
    String zoneRules = zoneRules();

    IndexDescriptor build() {
      return new IndexDescriptor(
          id,
          oid,
          name,
          unique,
          columns,
          storedColumnIds,
          state,
          constraint,
          predicateSql,
          conditionColumnId,
          primaryKey,
          timing,
          nullsNotDistinct,
          method,
          predicateChanged,
          originalColumnNames,
          zoneRules);
    }
  }

  /// An index with the same entries that backs no constraint.
  public IndexDescriptor asCopy(long newOid, String newName) {
    return edit(copy -> {
      copy.oid = newOid;
      copy.name = newName;
      copy.constraint = false;
      copy.primaryKey = false;
      copy.timing = ForeignKey.Timing.NOT_DEFERRABLE;
    });
  }
}
