package io.massifdb.sqlfrontend.deparse;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.bind.scope.Value;
import io.massifdb.sqlfrontend.lexer.Lexer;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Chooses the printed names of FROM items and their columns. An item's name is unique within its
/// query and the enclosing ones, so that a qualified column cannot be captured.
final class EntryNames {
  private final boolean stores;
  private final Resolutions resolutions;
  private final ObjectTexts objects;
  private final IdentityHashMap<FromItem, String> names = new IdentityHashMap<>();
  private final IdentityHashMap<FromItem, List<String>> columns = new IdentityHashMap<>();

  /// The columns of tables that joins find by name, so that the stored style must fix their names.
  private final Set<Attribute> pinned = Collections.newSetFromMap(new IdentityHashMap<>());

  private final Set<String> taken = new HashSet<>();
  private final Deque<List<String>> levels = new ArrayDeque<>();
  private String ownRow = "";
  private int unnamed;
  private boolean qualifies = true;
  private boolean omitsSoleItem;

  EntryNames(boolean stores, Resolutions resolutions, ObjectTexts objects) {
    this.objects = objects;
    this.stores = stores;
    this.resolutions = resolutions;
  }

  /// The expression belongs to this table, and its sub-queries may read the table's row.
  void belongTo(String table) {
    ownRow = stores ? StoredText.OUTER_ROW : table;
    taken.add(table);
  }

  /// Enters a query with these FROM items.
  void enter(List<FromItem> from) {
    levels.push(new ArrayList<>());
    from.forEach(item -> declare(item, false));
  }

  /// Adds an item to the present query, and returns its name.
  String add(FromItem item) {
    declare(item, false);
    return requireNonNull(names.get(item));
  }

  /// Adds to the present query an item whose name the syntax dictates.
  void declareAs(FromItem item, String name) {
    names.put(item, name);
    if (taken.add(name)) {
      levels.element().add(name);
    }
  }

  /// Prints the key or the predicate of an index, whose columns stand without their table.
  void withoutQualifiers(Runnable printing) {
    qualifies = false;
    printing.run();
    qualifies = true;
  }

  /// From version 16 on, PostgreSQL does not qualify the columns of a view's outermost query if
  /// that has one FROM item.
  void omitSoleItem() {
    omitsSoleItem = true;
  }

  /// The name by which the present query's columns go unqualified, or null if they do not.
  @Nullable String omittedItem() {
    return omitsSoleItem && levels.size() == 1 && levels.element().size() == 1
        ? levels.element().getFirst()
        : null;
  }

  void leave() {
    levels.pop().forEach(taken::remove);
  }

  /// @param hidden whether it is inside a join with an alias, which takes its columns by place
  private void declare(FromItem item, boolean hidden) {
    if (item instanceof FromItem.Join join) {
      declare(join.left(), hidden || join.alias() != null);
      declare(join.right(), hidden || join.alias() != null);
      merged(join).forEach(it -> pinned.addAll(List.of(it.left(), it.right())));
    }
    RangeEntry entry = resolutions.entry(item);
    if (entry == null) {
      return;
    }
    if (hidden) {
      entry.attributes().stream().filter(Attribute::inStar).forEach(pinned::add);
    }
    Relation relation = objects.find(entry);
    String name =
        relation == null || hasAlias(item)
            ? entry.name()
            : stores ? StoredText.alias(++unnamed) : relation.name();
    name = unique(name, taken);
    names.put(item, name);
    levels.element().add(name);
  }

  static boolean hasAlias(FromItem item) {
    FromItem.Alias alias = item.alias();
    return alias != null && !StoredText.isReference(alias.name());
  }

  List<Resolutions.Merged> merged(FromItem.Join join) {
    return Objects.requireNonNullElse(resolutions.merged(join), List.of());
  }

  private static String unique(String name, Set<String> taken) {
    String candidate = name;
    for (int i = 1; !taken.add(candidate); i++) {
      String base = name;
      while ((base + "_" + i).getBytes(StandardCharsets.UTF_8).length
          > Lexer.IDENTIFIER_BYTES_MAX) {
        base = base.substring(0, base.offsetByCodePoints(base.length(), -1));
      }
      candidate = base + "_" + i;
    }
    return candidate;
  }

  boolean isInPresentQuery(@Nullable FromItem item) {
    return item != null && levels.element().contains(names.get(item));
  }

  /// Null for a join without alias.
  @Nullable String of(FromItem item) {
    return names.get(item);
  }

  /// The qualifier of an entry's whole row.
  String of(RangeEntry entry) {
    FromItem item = entry.item();
    String name = item == null ? null : names.get(item);
    return Printer.name(
        name != null
            ? name
            : !stores ? entry.name() : levels.isEmpty() ? StoredText.OWN_ROW : ownRow);
  }

  RangeEntry entry(FromItem item) {
    return requireNonNull(resolutions.entry(item));
  }

  /// Returns unique names for the entry's columns.
  List<String> columns(FromItem item) {
    List<String> known = columns.get(item);
    if (known != null) {
      return known;
    }
    RangeEntry entry = entry(item);
    List<Attribute> attributes = entry.attributes();
    List<String> all = new ArrayList<>(Collections.nCopies(attributes.size(), ""));
    Set<String> used = new HashSet<>();
    // A fixed name is kept; a column that was added or renamed since gives way to it.
    for (boolean fixed : List.of(true, false)) {
      for (int i = 0; i < attributes.size(); i++) {
        Attribute column = attributes.get(i);
        if (isFixed(entry, column) == fixed) {
          String name = fixed ? column.name() : ownName(entry, column);
          // A whole row shows the names, so they change only where a star has to tell them apart.
          boolean repeated = stores && used.contains(name) && !resolutions.isNamed(item, name);
          all.set(i, repeated ? name : unique(name, used));
        }
      }
    }
    columns.put(item, all);
    return all;
  }

  /// Whether the column's name does not follow the table's.
  private boolean isFixed(RangeEntry entry, Attribute column) {
    FromItem item = entry.item();
    FromItem.Alias alias = item == null ? null : item.alias();
    return entry.table() == null
        || pinned.contains(column)
        || (alias != null
            && !StoredText.isReference(column.name())
            && alias.columns().contains(column.name()));
  }

  private String ownName(RangeEntry entry, Attribute column) {
    Heading.Origin origin = requireNonNull(column.origin());
    return stores ? StoredText.column(origin.tableId(), origin.columnId()) : entry.nameOf(column);
  }

  String nameOf(Attribute column) {
    FromItem item = column.item();
    if (item == null || !names.containsKey(item)) {
      Attribute side = sideOf(column);
      return side != null && !stores ? nameOf(side) : column.name();
    }
    List<Attribute> attributes = entry(item).attributes();
    int place = attributes.indexOf(column);
    // A CTE is bound once for each reader, and only the last binding is kept.
    for (int i = 0; place < 0 && i < attributes.size(); i++) {
      place = attributes.get(i).name().equals(column.name()) ? i : -1;
    }
    return place < 0 ? column.name() : columns(item).get(place);
  }

  /// The column, qualified.
  String reference(Attribute column) {
    FromItem item = column.item();
    if (item == null) {
      // A column in a table's own expression, or a domain's VALUE.
      Heading.Origin origin = column.origin();
      return origin == null
          ? column.name().equals("value") ? "VALUE" : Printer.name(column.name())
          : (levels.isEmpty() ? "" : Printer.name(ownRow) + ".")
              + (stores ? StoredText.column(origin.columnId()) : Printer.name(column.name()));
    }
    String entry = names.get(item);
    if (entry != null) {
      return (qualifies && omittedItem() == null ? Printer.name(entry) + "." : "")
          + Printer.name(nameOf(column));
    }
    Attribute side = sideOf(column);
    return side != null ? reference(side) : Printer.name(column.name());
  }

  /// For a merged column of a join without alias, returns the input column that it equals, or null
  /// if it is computed.
  private @Nullable Attribute sideOf(Attribute column) {
    if (column.item() instanceof FromItem.Join join) {
      for (Resolutions.Merged pair : merged(join)) {
        if (pair.column().name().equals(column.name())) {
          List<Attribute> sides =
              switch (join.kind()) {
                case INNER -> List.of(pair.left(), pair.right());
                case RIGHT -> List.of(pair.right());
                case LEFT -> List.of(pair.left());
                case FULL -> List.of();
              };
          return sides.stream()
              .filter(it -> typeOf(it).equals(typeOf(column)))
              .findFirst()
              .orElse(null);
        }
      }
    }
    return null;
  }

  private static SqlType typeOf(Attribute column) {
    return Value.of(column.read(0)).type();
  }
}
