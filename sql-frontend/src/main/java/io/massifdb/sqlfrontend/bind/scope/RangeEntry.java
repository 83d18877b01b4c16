package io.massifdb.sqlfrontend.bind.scope;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.Nullable;

/// An item of FROM as qualified names find it.
///
/// @param columns the fields of its rows, hidden ones included
/// @param relation null unless it is a table, a view or a system table
/// @param scalar whether it is a function whose whole row is its one value
/// @param marker a column that is NULL only where an outer join found no row of the entry
public record RangeEntry(
    String name,
    @Nullable FromItem item,
    List<Attribute> attributes,
    List<Column> columns,
    RangeEntry.@Nullable Stored relation,
    boolean scalar,
    @Nullable Column marker) {

  /// The relation behind an entry.
  ///
  /// @param table null for a system table
  /// @param system null for a user's table or view
  /// @param access in whose name it is read
  /// @param stamp gives `xmin`; null where the row has none
  public record Stored(
      long oid,
      String schema,
      @Nullable TableDescriptor table,
      @Nullable SystemRelation system,
      AccessLog access,
      @Nullable Supplier<RexNode> stamp) {
    public Stored(long oid, String schema, TableDescriptor table, AccessLog access) {
      this(oid, schema, table, null, access, null);
    }

    public Stored(SystemRelation system, AccessLog access) {
      this(system.oid(), system.schema(), null, system, access, null);
    }

    public Stored withStamp(@Nullable Supplier<RexNode> other) {
      return new Stored(oid, schema, table, system, access, other);
    }
  }

  public static RangeEntry of(
      String name,
      @Nullable FromItem item,
      List<Attribute> attributes,
      List<Column> columns,
      RangeEntry.@Nullable Stored relation) {
    return new RangeEntry(name, item, attributes, columns, relation, false, firstNotNull(columns));
  }

  private static @Nullable Column firstNotNull(List<Column> columns) {
    for (Column column : columns) {
      if (!column.type().isNullable()) {
        return column;
      }
    }
    return null;
  }

  /// Creates the entry of a table or view. `columns` are its public columns, which the rows' stamp
  /// may follow.
  public static RangeEntry of(
      String name, @Nullable FromItem item, List<Column> columns, Stored relation) {
    TableDescriptor table = requireNonNull(relation.table());
    List<ColumnDescriptor> descriptors = table.publicColumns();
    List<Attribute> attributes = new ArrayList<>(descriptors.size());
    for (int i = 0; i < descriptors.size(); i++) {
      ColumnDescriptor descriptor = descriptors.get(i);
      Column column = columns.get(i);
      column.collate(descriptor.codePointCollation());
      if (!descriptor.hidden()) {
        attributes.add(
            new Attribute(
                descriptor.name(),
                item,
                new Heading.Origin(table.id(), descriptor.id()),
                true,
                position -> {
                  relation.access().reads(table, descriptor.id());
                  return column.read(position);
                }));
      }
    }
    boolean stamped =
        columns.size() > descriptors.size()
            && columns.get(descriptors.size()).name().equals(StampColumn.NAME);
    return of(
        name,
        item,
        attributes,
        columns,
        stamped ? relation.withStamp(columns.get(descriptors.size())::read) : relation);
  }

  /// Creates the entry of a query, whose rows begin with the columns of `headings`.
  public static RangeEntry of(
      String name, @Nullable FromItem item, List<Heading> headings, List<Column> columns) {
    List<Attribute> attributes = new ArrayList<>(headings.size());
    for (Heading heading : headings) {
      Column column = columns.get(attributes.size());
      column.collate(heading.codePointCollation());
      attributes.add(new Attribute(heading.name(), item, heading.origin(), true, column::read));
    }
    return of(name, item, attributes, columns, null);
  }

  /// Whether a query can mean the entry by this name. A sub-query without an alias answers to none.
  public boolean answersTo(String written) {
    return name.equals(written) && !(item instanceof FromItem.Derived && item.alias() == null);
  }

  public RangeEntry with(List<Attribute> others) {
    return new RangeEntry(name, item, others, columns, relation, scalar, marker);
  }

  public RangeEntry named(String other) {
    return new RangeEntry(other, item, attributes, columns, relation, scalar, marker);
  }

  public RangeEntry asScalar() {
    return new RangeEntry(name, item, attributes, columns, relation, true, marker);
  }

  /// Names the table's columns as the FROM item does. In a stored definition they are named by id
  /// reference, unless the alias pairs the reference with a name. So no name in the text can come
  /// to mean a column that was added or renamed later.
  public RangeEntry namedBy(FromItem.Table written) {
    FromItem.Alias alias = written.alias();
    if (!StoredText.isReference(written.name().getLast())) {
      return renamed(alias);
    }
    Map<String, String> paired = new HashMap<>();
    for (int i = 0; alias != null && i < alias.columns().size(); i += 2) {
      paired.put(alias.columns().get(i), alias.columns().get(i + 1));
    }
    List<Attribute> named = new ArrayList<>(attributes.size());
    for (Attribute column : attributes) {
      Heading.Origin origin = requireNonNull(column.origin());
      String reference = StoredText.column(origin.tableId(), origin.columnId());
      String fixed = paired.get(reference);
      named.add(
          new Attribute(
              fixed == null ? reference : fixed, item, origin, fixed != null, column.reader()));
    }
    return with(named);
  }

  /// The name that a column has in its table, whatever an alias calls it.
  public String nameOf(Attribute column) {
    TableDescriptor table = table();
    Heading.Origin origin = column.origin();
    return table != null && origin != null ? table.column(origin.columnId()).name() : column.name();
  }

  /// Applies the alias's column list.
  public RangeEntry renamed(FromItem.@Nullable Alias alias) {
    if (alias == null || alias.columns().isEmpty()) {
      return this;
    }
    if (alias.columns().size() > attributes.size()) {
      throw new SqlException(
          SqlState.INVALID_COLUMN_REFERENCE,
          "table \"%s\" has %d columns available but %d columns specified"
              .formatted(name, attributes.size(), alias.columns().size()));
    }
    List<Attribute> renamed = new ArrayList<>(attributes);
    for (int i = 0; i < alias.columns().size(); i++) {
      renamed.set(i, renamed.get(i).named(alias.columns().get(i), item));
    }
    return with(renamed);
  }

  public @Nullable TableDescriptor table() {
    return relation == null ? null : relation.table();
  }
}
