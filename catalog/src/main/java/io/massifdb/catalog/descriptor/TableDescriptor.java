package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.codec.StorageId;
import io.massifdb.expression.collect.Each;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A table or a view: everything that planning, execution and the system tables need to know of it.
/// Immutable; each change makes a new descriptor with the next version.
///
/// Invariants: column ids and names are unique; every index names existing columns; a table has a
/// primary index (over a hidden column if the user gave no primary key), a view has
/// [IndexDescriptor#NONE] and its query's text.
///
/// @param id unique in the cluster, also the pg_class oid. Keys begin with the [#storageId]
/// @param columns in the order of creation, hidden and not yet public ones included
/// @param indexes the secondary indexes, the not yet public ones included
/// @param viewSql the query of a view
/// @param nextColumnId the id that the next added column gets
/// @param nextIndexId the id that the next added index gets
/// @param properties comments, privileges, what COMMIT does to it
public record TableDescriptor(
    long id,
    long databaseId,
    long schemaId,
    String name,
    Kind kind,
    List<ColumnDescriptor> columns,
    IndexDescriptor primary,
    List<IndexDescriptor> indexes,
    List<CheckConstraint> checks,
    List<ForeignKey> foreignKeys,
    int nextColumnId,
    int nextIndexId,
    long version,
    @Nullable String viewSql,
    Owner owner,
    TableProperties properties)
    implements Relation, Commented {

  /// Virtual columns have ids of their own, so that an index uses up none of those in the rows.
  private static final int FIRST_VIRTUAL_ID = 1 << 24;

  public enum Kind {
    TABLE,
    VIEW,
    /// Stored like a table, filled by REFRESH.
    MATERIALIZED_VIEW
  }

  public TableDescriptor {
    requireNonNull(name);
    requireNonNull(kind);
    requireNonNull(primary);
    requireNonNull(owner);
    columns = List.copyOf(columns);
    indexes = List.copyOf(indexes);
    checks = List.copyOf(checks);
    foreignKeys = List.copyOf(foreignKeys);
    requireNonNull(properties);
    if ((kind == Kind.TABLE) == (viewSql != null)) {
      throw new IllegalArgumentException("a view, and only a view, has a query: " + name);
    }
    for (IndexColumn key : primary.columns()) {
      requireColumn(columns, key.columnId(), name);
    }
    for (IndexDescriptor index : indexes) {
      for (IndexColumn key : index.columns()) {
        requireColumn(columns, key.columnId(), name);
      }
    }
  }

  private static void requireColumn(List<ColumnDescriptor> columns, int id, String table) {
    for (ColumnDescriptor column : columns) {
      if (column.id() == id) {
        return;
      }
    }
    throw new IllegalArgumentException("table " + table + " has no column with id " + id);
  }

  /// A table of version 1 without secondary indexes and constraints.
  public static TableDescriptor table(
      long id,
      long databaseId,
      long schemaId,
      String name,
      List<ColumnDescriptor> columns,
      IndexDescriptor primary,
      Owner owner) {
    int nextColumnId = columns.stream().mapToInt(ColumnDescriptor::id).max().orElse(0) + 1;
    return new TableDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        Kind.TABLE,
        columns,
        primary,
        List.of(),
        List.of(),
        List.of(),
        nextColumnId,
        primary.id() + 1,
        1,
        null,
        owner,
        TableProperties.NONE);
  }

  /// A view of version 1.
  public static TableDescriptor view(
      long id,
      long databaseId,
      long schemaId,
      String name,
      List<ColumnDescriptor> columns,
      String viewSql,
      Owner owner) {
    return new TableDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        Kind.VIEW,
        columns,
        IndexDescriptor.NONE,
        List.of(),
        List.of(),
        List.of(),
        columns.size() + 1,
        1,
        1,
        viewSql,
        owner,
        TableProperties.NONE);
  }

  public boolean isView() {
    return kind == Kind.VIEW;
  }

  /// Whether both store rows and index entries alike and enforce the same rules on new ones. Only
  /// the table's name, ownership and other metadata may differ.
  public boolean isStoredAs(TableDescriptor other) {
    return isShapedAs(other) && indexes.equals(other.indexes);
  }

  /// Like [#isStoredAs], but ignores secondary indexes, whose schema change steps are safe with two
  /// versions in use.
  public boolean isShapedAs(TableDescriptor other) {
    return columns.equals(other.columns)
        && primary.equals(other.primary)
        && checks.equals(other.checks)
        && triggers().equals(other.triggers())
        && foreignKeys.equals(other.foreignKeys)
        && readsLocally() == other.readsLocally()
        && inheritance().childIds().equals(other.inheritance().childIds())
        && partitioning().routesAs(other.partitioning());
  }

  /// The stored columns that statements can read, the hidden ones included.
  public List<ColumnDescriptor> publicColumns() {
    for (ColumnDescriptor column : columns) {
      if (!column.state().isPublic() || !column.isStored()) {
        return Each.filter(columns, it -> it.state().isPublic() && it.isStored());
      }
    }
    return columns;
  }

  /// The ids of the tables whose row types its columns have.
  public Set<Long> rowTypeTables() {
    Set<Long> ids = new TreeSet<>();
    visibleColumns().forEach(column -> ids.addAll(column.type().rowTypeTables()));
    return ids;
  }

  /// Turns columns that have the row type of one of these tables into `record` with the same
  /// fields.
  public TableDescriptor withoutRowTypesOf(Predicate<Long> tables) {
    return withColumns(
        Each.map(
            columns(),
            column ->
                Each.any(column.type().rowTypeTables(), tables)
                    ? column.withType(column.type().withoutTableNames())
                    : column));
  }

  /// The columns that `*` stands for.
  public List<ColumnDescriptor> visibleColumns() {
    return Each.filter(columns, column -> column.state().isPublic() && !column.hidden());
  }

  public Optional<ColumnDescriptor> column(String columnName) {
    for (ColumnDescriptor column : columns) {
      if (column.name().equals(columnName)) {
        return Optional.of(column);
      }
    }
    return Optional.empty();
  }

  public Optional<ColumnDescriptor> findColumn(int columnId) {
    int ordinal = ordinal(columnId);
    return ordinal < 0 ? Optional.empty() : Optional.of(columns.get(ordinal));
  }

  /// The column with this id, which must exist.
  public ColumnDescriptor column(int columnId) {
    return findColumn(columnId)
        .orElseThrow(
            () -> new AssertionError("table " + name + " has no column with id " + columnId));
  }

  /// Returns a column's `attnum`, or 0 for a hidden one.
  public int columnNumber(int columnId) {
    return Each.map(numberedColumns(), ColumnDescriptor::id).indexOf(columnId) + 1;
  }

  /// The columns that PostgreSQL would number, in order: the user's, dropped ones included.
  ///
  /// A change of type puts a new column before the old one and drops that. Nothing else makes ids
  /// descend, so a dropped column with a lower id than the one before it shares that one's number.
  public List<ColumnDescriptor> numberedColumns() {
    List<ColumnDescriptor> numbered = new ArrayList<>(columns.size());
    int previousId = 0;
    for (ColumnDescriptor column : columns) {
      if (!column.hidden()
          || (column.name().startsWith(ColumnDescriptor.DROPPED) && column.id() > previousId)) {
        numbered.add(column);
      }
      if (!column.isVirtual()) {
        previousId = column.id();
      }
    }
    return numbered;
  }

  /// The position of a column in [#columns()], -1 if there is none with this id.
  public int ordinal(int columnId) {
    // Ids count from 1 in the order of the columns, with few exceptions, so the search begins
    // there.
    for (int step = 0; step < columns.size(); step++) {
      int i = Math.floorMod(columnId - 1 + step, columns.size());
      if (columns.get(i).id() == columnId) {
        return i;
      }
    }
    return -1;
  }

  /// The secondary index or the primary index of this name.
  public Optional<IndexDescriptor> index(String indexName) {
    return allIndexes().stream().filter(index -> index.name().equals(indexName)).findFirst();
  }

  public Optional<IndexDescriptor> findIndex(int indexId) {
    return allIndexes().stream().filter(index -> index.id() == indexId).findFirst();
  }

  /// The primary index, if this is a table, and the secondary ones.
  public List<IndexDescriptor> allIndexes() {
    List<IndexDescriptor> all = new ArrayList<>(indexes.size() + 1);
    if (!isView()) {
      all.add(primary);
    }
    all.addAll(indexes);
    return List.copyOf(all);
  }

  /// The secondary indexes that queries may read.
  public List<IndexDescriptor> publicIndexes() {
    return Each.filter(indexes, index -> index.state().isPublic());
  }

  /// Whether the primary key is the hidden column that a table without PRIMARY KEY gets.
  public boolean hasImplicitKey() {
    return primary.columns().size() == 1
        && column(primary.columns().getFirst().columnId()).hidden();
  }

  /// Returns the index's name for plans and messages. The hidden key's index has only a placeholder
  /// name.
  public String shownName(IndexDescriptor index) {
    return index.id() == primary.id() && hasImplicitKey() ? "row number" : index.name();
  }

  @Override
  public TableDescriptor withVersion(long newVersion) {
    return edit(copy -> copy.version = newVersion);
  }

  public TableDescriptor withName(String newName) {
    return edit(copy -> copy.name = newName);
  }

  public TableDescriptor withOwner(Owner newOwner) {
    return edit(copy -> copy.owner = newOwner);
  }

  /// Also advances the next column id if necessary.
  public TableDescriptor withColumns(List<ColumnDescriptor> newColumns) {
    int next =
        newColumns.stream()
                .filter(it -> !it.isVirtual())
                .mapToInt(ColumnDescriptor::id)
                .max()
                .orElse(0)
            + 1;
    return edit(copy -> {
      copy.columns = newColumns;
      copy.nextColumnId = Math.max(next, nextColumnId);
    });
  }

  public int nextVirtualColumnId() {
    return Math.max(
        FIRST_VIRTUAL_ID, columns.stream().mapToInt(ColumnDescriptor::id).max().orElse(0) + 1);
  }

  /// The expressions in the index's key, and its predicate.
  public List<ColumnDescriptor> expressionsOf(IndexDescriptor index) {
    return Each.filter(columns, column -> column.isExpression() && index.uses(column.id()));
  }

  /// Also removes the indexes that use them.
  public TableDescriptor withoutVirtualColumns() {
    return withIndexes(
            Each.filter(
                indexes, index -> !Each.any(expressionsOf(index), ColumnDescriptor::isVirtual)))
        .withColumns(Each.filter(columns, column -> !column.isVirtual()));
  }

  public TableDescriptor withColumn(int columnId, UnaryOperator<ColumnDescriptor> change) {
    return withColumns(
        Each.map(columns, column -> column.id() == columnId ? change.apply(column) : column));
  }

  public TableDescriptor withPrimary(IndexDescriptor newPrimary) {
    return edit(copy -> {
      copy.primary = newPrimary;
      copy.nextIndexId = Math.max(nextIndexId, newPrimary.id() + 1);
    });
  }

  /// Also advances the next index id if necessary.
  public TableDescriptor withIndexes(List<IndexDescriptor> newIndexes) {
    int next = newIndexes.stream().mapToInt(IndexDescriptor::id).max().orElse(0) + 1;
    return edit(copy -> {
      copy.indexes = newIndexes;
      copy.nextIndexId = Math.max(next, nextIndexId);
    });
  }

  public TableDescriptor withIndex(IndexDescriptor added) {
    List<IndexDescriptor> all = new ArrayList<>(indexes);
    all.removeIf(index -> index.id() == added.id());
    all.add(added);
    return withIndexes(all);
  }

  public TableDescriptor withoutIndex(int indexId) {
    return withIndexes(Each.filter(indexes, index -> index.id() != indexId));
  }

  public TableDescriptor withChecks(List<CheckConstraint> newChecks) {
    return edit(copy -> copy.checks = newChecks);
  }

  /// Drops the NOT NULL constraints that old rows may violate, so that those rows can be rewritten.
  public TableDescriptor withoutUnvalidatedNotNulls() {
    return withColumns(
        Each.map(columns, it -> it.hasUnvalidatedNotNull() ? it.withNullable(true) : it));
  }

  public TableDescriptor withForeignKeys(List<ForeignKey> newForeignKeys) {
    return edit(copy -> copy.foreignKeys = newForeignKeys);
  }

  public TableDescriptor withForeignKey(ForeignKey changed) {
    List<ForeignKey> all = new ArrayList<>(foreignKeys);
    all.removeIf(key -> key.oid() == changed.oid());
    all.add(changed);
    return withForeignKeys(all);
  }

  public TableTriggers triggers() {
    return properties.triggers();
  }

  public TableDescriptor withTriggers(TableTriggers triggers) {
    return withProperties(properties.withTriggers(triggers));
  }

  public TableDescriptor withProperties(TableProperties newProperties) {
    return edit(copy -> copy.properties = newProperties);
  }

  @Override
  public ObjectComments comments() {
    return properties.comments();
  }

  @Override
  public TableDescriptor withComments(ObjectComments changed) {
    return withProperties(properties.withComments(changed));
  }

  /// Lets the comment of a column, an index, a constraint or a policy follow it to a new name.
  public TableDescriptor withCommentMoved(String part, String from, String to) {
    return withComments(comments().renamed(part, from, to));
  }

  public RowRewrites rewrites() {
    return properties.rewrites();
  }

  public TableDescriptor withRewrites(RowRewrites rewrites) {
    return withProperties(properties.withRewrites(rewrites));
  }

  public Tenancy tenancy() {
    return properties.tenancy();
  }

  public TableDescriptor withTenancy(Tenancy tenancy) {
    return withProperties(properties.withTenancy(tenancy));
  }

  /// Null unless the table itself has a TTL. The rows of a partition may expire by an ancestor's.
  public @Nullable RowTtl ttl() {
    return properties.ttl();
  }

  public TableDescriptor withTtl(@Nullable RowTtl ttl) {
    return withProperties(properties.withTtl(ttl));
  }

  /// The number with which all keys of the table begin.
  public StorageId storageId() {
    return StorageId.of(tenancy().groupNumber(), id);
  }

  /// Whether gateways may read the table from their own copies.
  public boolean readsLocally() {
    return tenancy().localReads() == Tenancy.LocalReads.ON;
  }

  /// The options of a table as `pg_class.reloptions` shows them, without those of its TTL.
  public OptionList storageParameters() {
    return declarations().parameters().with(tenancy().parameters());
  }

  public Declarations declarations() {
    return properties.declarations();
  }

  public TableDescriptor declaring(UnaryOperator<Declarations> change) {
    return withProperties(properties.withDeclarations(change.apply(declarations())));
  }

  /// Replaces the primary or a secondary index by a version of it, and keeps their order.
  public TableDescriptor withIndexChanged(IndexDescriptor changed) {
    return changed.id() == primary.id()
        ? withPrimary(changed)
        : withIndexes(Each.map(indexes, it -> it.id() == changed.id() ? changed : it));
  }

  /// Renames an index, and the constraint that it backs.
  public TableDescriptor withIndexRenamed(IndexDescriptor index, String newName) {
    TableDescriptor renamed =
        withIndexChanged(index.withName(newName)).withCommentMoved("index", index.name(), newName);
    return index.constraint()
        ? renamed.withCommentMoved("constraint", index.name(), newName)
        : renamed;
  }

  public Partitioning partitioning() {
    return properties.partitioning();
  }

  public TableDescriptor withPartitioning(Partitioning partitioning) {
    return withProperties(properties.withPartitioning(partitioning));
  }

  /// Whether the rows are stored in partitions, in which case the table's own indexes are empty.
  public boolean isPartitioned() {
    return partitioning().strategy() != null;
  }

  public Inheritance inheritance() {
    return properties.inheritance();
  }

  public TableDescriptor inheriting(UnaryOperator<Inheritance> change) {
    return withProperties(properties.withInheritance(change.apply(inheritance())));
  }

  /// Whether this is no stored descriptor, but stands in a statement for a table together with
  /// those that inherit from it.
  public boolean spansHeirs() {
    return inheritance().hasChildren() && column(Partitioning.TABLE_OID).isPresent();
  }

  /// What must precede the table's name in SQL that is not meant for its heirs. It is said even
  /// while there are none, because the text may outlive this descriptor.
  public String only() {
    return kind == Kind.TABLE && !isPartitioned() ? "ONLY " : "";
  }

  /// Whether a statement finds the rows in several tables, which are called its leaves.
  public boolean hasLeaves() {
    return isPartitioned() || spansHeirs();
  }

  public boolean isPartition() {
    return partitioning().parentId() != 0;
  }

  public TableDescriptor withSchema(long newSchemaId) {
    return edit(copy -> copy.schemaId = newSchemaId);
  }

  public TableDescriptor withViewSql(String newViewSql) {
    return edit(copy -> copy.viewSql = newViewSql);
  }

  public TableDescriptor asMaterializedView(String sql) {
    return edit(copy -> {
      copy.kind = Kind.MATERIALIZED_VIEW;
      copy.viewSql = sql;
    });
  }

  /// Returns a materialised view's underlying table, so that it can be filled.
  public TableDescriptor asTable() {
    return edit(copy -> {
      copy.kind = Kind.TABLE;
      copy.viewSql = null;
      copy.properties = properties.withPopulated(true);
    });
  }

  public boolean isMaterializedView() {
    return kind == Kind.MATERIALIZED_VIEW;
  }

  /// The index of the PRIMARY KEY, if the table has one.
  public Optional<IndexDescriptor> primaryKey() {
    if (isView()) {
      return Optional.empty();
    }
    return hasImplicitKey()
        ? indexes.stream().filter(IndexDescriptor::primaryKey).findFirst()
        : Optional.of(primary);
  }

  /// Returns the PRIMARY KEY if it is a secondary index that could become the primary one. A
  /// deferrable key cannot, nor can one that CREATE TABLE could not declare.
  public Optional<IndexDescriptor> convertibleKey() {
    return primaryKey()
        .filter(key ->
            hasImplicitKey()
                && !isPartitioned()
                && key.unique()
                && Set.copyOf(key.columnIds()).size() == key.columns().size()
                && Each.all(
                    key.columns(),
                    it ->
                        it.equals(IndexColumn.ascending(it.columnId()))
                            && !column(it.columnId()).hidden()));
  }

  /// Whether a key, check or reference has this name.
  public boolean hasConstraint(String constraint) {
    return Each.any(checks, check -> check.name().equals(constraint))
        || Each.any(foreignKeys, key -> key.name().equals(constraint))
        || Each.any(allIndexes(), index -> index.constraint() && index.name().equals(constraint));
  }

  private TableDescriptor edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    long schemaId = schemaId();
    String name = name();
    Kind kind = kind();
    List<ColumnDescriptor> columns = columns();
    IndexDescriptor primary = primary();
    List<IndexDescriptor> indexes = indexes();
    List<CheckConstraint> checks = checks();
    List<ForeignKey> foreignKeys = foreignKeys();
    int nextColumnId = nextColumnId();
    int nextIndexId = nextIndexId();
    long version = version();
    @Nullable String viewSql = viewSql();
    Owner owner = owner();
    TableProperties properties = properties();

    TableDescriptor build() {
      return new TableDescriptor(
          id,
          databaseId,
          schemaId,
          name,
          kind,
          columns,
          primary,
          indexes,
          checks,
          foreignKeys,
          nextColumnId,
          nextIndexId,
          version,
          viewSql,
          owner,
          properties);
    }
  }
}
