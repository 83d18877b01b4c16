package io.massifdb.sqlfrontend.bind.scope;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The names that a FROM clause, or part of one, makes visible: entries for qualified names, and
/// columns for bare names in the order of `*`.
public final class Namespace {
  public static final Namespace EMPTY = new Namespace(List.of(), List.of(), List.of());

  /// Longer lists of columns are searched by an index.
  private static final int SCANNED_MAX = 64;

  private final List<RangeEntry> entries;
  private final List<Attribute> columns;
  private final List<RangeEntry> unjoined;
  private final boolean lastResort;
  private final IdentityHashMap<List<Attribute>, Map<String, List<Attribute>>> indexes =
      new IdentityHashMap<>(0);

  private Namespace(List<RangeEntry> entries, List<Attribute> columns, List<RangeEntry> unjoined) {
    this(entries, columns, unjoined, false);
  }

  private Namespace(
      List<RangeEntry> entries,
      List<Attribute> columns,
      List<RangeEntry> unjoined,
      boolean lastResort) {
    this.unjoined = unjoined;
    this.lastResort = lastResort;
    this.entries = entries;
    this.columns = columns;
  }

  public static Namespace of(RangeEntry entry) {
    return new Namespace(List.of(entry), entry.attributes(), List.of(entry));
  }

  public List<RangeEntry> entries() {
    return entries;
  }

  public List<Attribute> columns() {
    return columns;
  }

  /// The entries whose system columns a bare name finds. A JOIN passes none of them on.
  public List<RangeEntry> unjoined() {
    return unjoined;
  }

  /// Returns a copy that is searched only if a name resolves nowhere else, not even in an outer
  /// query.
  public Namespace asLastResort() {
    return new Namespace(entries, columns, List.of(), true);
  }

  public boolean isLastResort() {
    return lastResort;
  }

  /// Combines two namespaces.
  ///
  /// @throws SqlException 42712 if they share a name, unless the tables are in different schemas
  public Namespace plus(Namespace right) {
    for (RangeEntry entry : right.entries) {
      for (RangeEntry other : entries) {
        if (other.answersTo(entry.name())
            && entry.answersTo(other.name())
            && !areDifferentTables(entry, other)) {
          throw new SqlException(
              SqlState.DUPLICATE_ALIAS,
              "table name \"" + entry.name() + "\" specified more than once");
        }
      }
    }
    return beside(right);
  }

  /// Combines two namespaces without checking for duplicate names.
  public Namespace beside(Namespace right) {
    return entries.isEmpty()
        ? right
        : new Namespace(
            Rows.concat(entries, right.entries),
            Rows.concat(columns, right.columns),
            Rows.concat(unjoined, right.unjoined));
  }

  private static boolean areDifferentTables(RangeEntry first, RangeEntry second) {
    return first.item() instanceof FromItem.Table one
        && one.alias() == null
        && second.item() instanceof FromItem.Table other
        && other.alias() == null
        && first.relation() != null
        && second.relation() != null
        && first.relation().oid() != second.relation().oid();
  }

  public Namespace withFirst(RangeEntry entry) {
    int width = entries.getFirst().attributes().size();
    return new Namespace(
        Rows.concat(List.of(entry), entries.subList(1, entries.size())),
        Rows.concat(entry.attributes(), columns.subList(width, columns.size())),
        Each.map(unjoined, it -> it.equals(entries.getFirst()) ? entry : it));
  }

  /// The same entries, of which bare names find only these columns, and no system column.
  public Namespace withColumns(List<Attribute> others) {
    return new Namespace(entries, others, List.of());
  }

  /// The columns of that name among these: the namespace's own, or those of one of its entries.
  public List<Attribute> find(List<Attribute> among, String name) {
    // An expression of a table names its columns by id alone.
    int id = StoredText.isOwnColumn(name) ? StoredText.columnId(name) : 0;
    if (id != 0) {
      return among.stream()
          .filter(it -> it.origin() != null && it.origin().columnId() == id)
          .toList();
    }
    if (among.size() > SCANNED_MAX) {
      return indexes
          .computeIfAbsent(
              among, _ -> among.stream().collect(Collectors.groupingBy(Attribute::name)))
          .getOrDefault(name, List.of());
    }
    List<Attribute> found = new ArrayList<>(1);
    for (Attribute attribute : among) {
      if (attribute.name().equals(name)) {
        found.add(attribute);
      }
    }
    return Collections.unmodifiableList(found);
  }
}
