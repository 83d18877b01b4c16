package io.massifdb.sqlfrontend.bind.scope;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.ReturningClause;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Records what the binder resolved each tree node to, keyed by node identity. This is enough to
/// store a definition in resolved form and to print it. Lookups return null for a node without such
/// a record.
public final class Resolutions {
  /// Keeps nothing.
  public static final Resolutions NONE = new Resolutions(false, false);

  /// The two columns that USING or NATURAL compares, and the one that it makes of them.
  public record Merged(Attribute left, Attribute right, Attribute column) {}

  /// The table or view that a statement changes, with the items that stand for its row and for the
  /// row that ON CONFLICT calls `excluded`.
  public record ChangedTable(TableDescriptor table, FromItem.Table row, FromItem.Table excluded) {}

  /// The items that stand for the rows that RETURNING calls `old` and `new`; null where it does
  /// without one.
  public record ReturnedRows(@Nullable FromItem oldRow, @Nullable FromItem newRow) {}

  /// The call by which a cast converts an expression.
  ///
  /// @param constants the arguments that follow the value
  public record CastCall(
      long castId, RoutineDescriptor function, List<String> constants, SqlType target) {}

  private final boolean keeps;
  private final boolean ofStored;
  private final Set<Function> calls = new LinkedHashSet<>();
  private final IdentityHashMap<ReturningClause, ReturnedRows> returnedRows =
      new IdentityHashMap<>();
  private final IdentityHashMap<SqlIdentifier, ChangedTable> changedTables =
      new IdentityHashMap<>();
  private final IdentityHashMap<SqlIdentifier, ColumnDescriptor> writtenColumns =
      new IdentityHashMap<>();
  private final IdentityHashMap<Object, List<ColumnDescriptor>> insertedColumns =
      new IdentityHashMap<>();
  private final IdentityHashMap<Statement.OnConflict, IndexDescriptor> arbiters =
      new IdentityHashMap<>();
  private final IdentityHashMap<Expr, SqlType> types = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, SqlType> conversions = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, SqlType> comparedAs = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, List<Attribute>> columns = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, RangeEntry> wholeRows = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, Integer> results = new IdentityHashMap<>();
  private final IdentityHashMap<FromItem, RangeEntry> entries = new IdentityHashMap<>();
  private final IdentityHashMap<FromItem, List<Merged>> merged = new IdentityHashMap<>();

  private final IdentityHashMap<Expr, RoutineDescriptor> routines = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, Expr> meanings = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, Boolean> constructors = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, Set<Function>> extensionFunctions = new IdentityHashMap<>();
  private final IdentityHashMap<Expr, CastCall> castCalls = new IdentityHashMap<>();
  private final Set<Long> functionCasts = new LinkedHashSet<>();
  private boolean hasRivalCasts;
  private final Set<Long> requiredKeys = new LinkedHashSet<>();
  private FormatFeature feature = FormatFeature.BASE;

  /// For a definition that the catalog holds.
  public Resolutions() {
    this(true, true);
  }

  private Resolutions(boolean keeps, boolean ofStored) {
    this.keeps = keeps;
    this.ofStored = ofStored;
  }

  /// For a definition that its author has just written, and that must follow PostgreSQL's rules.
  public static Resolutions ofNew() {
    return new Resolutions(true, false);
  }

  public boolean areOfStored() {
    return ofStored;
  }

  /// Whether a definition is bound to be stored or shown, not to be run.
  public boolean areKept() {
    return keeps;
  }

  private <K, V> void put(IdentityHashMap<K, V> map, @Nullable K node, V meaning) {
    if (keeps && node != null) {
      map.put(node, meaning);
    }
  }

  /// The expression's own type: UNKNOWN for a string and for NULL.
  public @Nullable SqlType type(Expr expression) {
    return types.get(expression);
  }

  public void noteType(Expr expression, SqlType type) {
    put(types, expression, type.withCollation(null));
  }

  /// The type that its context converts it to, implicitly or by assignment.
  public @Nullable SqlType conversion(Expr expression) {
    return conversions.get(expression);
  }

  public void noteConversion(@Nullable Expr expression, SqlType type) {
    put(conversions, expression, type.withCollation(null));
  }

  /// Call before binding the tree again. Other records are overwritten, but a conversion may not
  /// recur.
  public void forgetConversions() {
    if (keeps) {
      conversions.clear();
      castCalls.clear();
    }
  }

  public @Nullable CastCall castCall(Expr expression) {
    return castCalls.get(expression);
  }

  /// The ids of the casts whose functions are called, also for values that stand in no text.
  public Set<Long> functionCasts() {
    return functionCasts;
  }

  /// Whether one expression is converted by two functions, as the left side of BETWEEN can be.
  public boolean hasRivalCasts() {
    return hasRivalCasts;
  }

  public void noteCastCall(@Nullable Expr expression, CastCall call) {
    if (keeps) {
      functionCasts.add(call.castId());
      CastCall earlier = expression == null ? null : castCalls.put(expression, call);
      hasRivalCasts |= earlier != null && earlier.castId() != call.castId();
    }
  }

  /// The type that the left side of IN takes for its comparison with this item of the list.
  public @Nullable SqlType comparedAs(Expr item) {
    return comparedAs.get(item);
  }

  public void noteComparedAs(@Nullable Expr item, SqlType type) {
    put(comparedAs, item, type.withCollation(null));
  }

  /// The one column of a name, or all of an expanded star.
  public @Nullable List<Attribute> columns(Expr name) {
    return columns.get(name);
  }

  public void noteColumns(Expr name, List<Attribute> attributes) {
    put(columns, name, attributes);
  }

  /// Whether a name or a star means a column of this name of the item.
  public boolean isNamed(FromItem item, String column) {
    return columns.values().stream()
        .flatMap(List::stream)
        .anyMatch(it -> item.equals(it.item()) && it.name().equals(column));
  }

  /// Whether a name or a star means the item's row or one of its columns.
  @SuppressWarnings("ReferenceEquality") // Equal items may stand in different statements.
  public boolean isRead(FromItem item) {
    return columns.values().stream().flatMap(List::stream).anyMatch(it -> it.item() == item)
        || wholeRows.values().stream().anyMatch(it -> it.item() == item);
  }

  /// The entry whose whole row, or whose `tableoid`, a name or a star means.
  public @Nullable RangeEntry entryOf(Expr name) {
    return wholeRows.get(name);
  }

  public void noteEntry(Expr name, RangeEntry entry) {
    put(wholeRows, name, entry);
  }

  /// The result column, from 0, that a key of ORDER BY, GROUP BY or DISTINCT ON means by its name
  /// or number.
  public @Nullable Integer result(Expr key) {
    return results.get(key);
  }

  public void noteResult(Expr key, int place) {
    put(results, key, place);
  }

  /// The user's routine that a call means.
  public @Nullable RoutineDescriptor routine(Expr call) {
    return routines.get(call);
  }

  public void noteRoutine(Expr call, RoutineDescriptor routine) {
    put(routines, call, routine);
  }

  /// The extension's function that a call means, and the extensions' operators that take the
  /// expression as their first operand.
  public Set<Function> extensionFunctions(Expr expression) {
    return extensionFunctions.getOrDefault(expression, Set.of());
  }

  /// What a node needs to know the built-in functions and operators that were noted.
  public FormatFeature feature() {
    return feature;
  }

  /// Records syntax that only nodes with this feature can run.
  public void noteFeature(FormatFeature needed) {
    if (keeps) {
      feature = FormatFeature.later(feature, needed);
    }
  }

  public void noteFunction(@Nullable Expr expression, Function function) {
    if (keeps) {
      feature = FormatFeature.later(feature, function.feature());
    }
    if (keeps && expression != null && Extension.of(function) != null) {
      extensionFunctions.computeIfAbsent(expression, _ -> new LinkedHashSet<>()).add(function);
    }
  }

  /// The functions of the library that were bound and that need a privilege.
  public Set<Function> calls() {
    return calls;
  }

  void noteCall(Function function) {
    if (keeps) {
      calls.add(function);
    }
  }

  /// The expression that a non-column name abbreviates: a parameter, or a call with a whole row.
  public @Nullable Expr meaning(Expr name) {
    return meanings.get(name);
  }

  public void noteMeaning(Expr name, Expr meaning) {
    put(meanings, name, meaning);
  }

  /// Whether a call has the name of the user's range type that it gives.
  public boolean isConstructor(Expr call) {
    return constructors.containsKey(call);
  }

  public void noteConstructor(Expr call) {
    put(constructors, call, true);
  }

  /// The oids of the primary keys that let a grouped query read other columns of their tables, and
  /// of the constraints that ON CONFLICT names.
  public Set<Long> requiredKeys() {
    return requiredKeys;
  }

  public void noteRequiredKey(long oid) {
    if (keeps) {
      requiredKeys.add(oid);
    }
  }

  public ChangedTable changedTable(SqlIdentifier name) {
    return requireNonNull(changedTables.get(name));
  }

  public void noteChangedTable(SqlIdentifier name, ChangedTable table) {
    put(changedTables, name, table);
  }

  public ReturnedRows returnedRows(ReturningClause clause) {
    return requireNonNull(returnedRows.get(clause));
  }

  public void noteReturnedRows(ReturningClause clause, ReturnedRows rows) {
    put(returnedRows, clause, rows);
  }

  /// The column that a name in SET means.
  public ColumnDescriptor writtenColumn(SqlIdentifier name) {
    return requireNonNull(writtenColumns.get(name));
  }

  public void noteWrittenColumn(SqlIdentifier name, ColumnDescriptor column) {
    put(writtenColumns, name, column);
  }

  /// The columns for which an INSERT, or an INSERT action of MERGE, gives values.
  public List<ColumnDescriptor> insertedColumns(Object insert) {
    return requireNonNull(insertedColumns.get(insert));
  }

  public void noteInsertedColumns(Object insert, List<ColumnDescriptor> given) {
    put(insertedColumns, insert, given);
  }

  /// The index that ON CONSTRAINT names.
  public IndexDescriptor arbiter(Statement.OnConflict conflict) {
    return requireNonNull(arbiters.get(conflict));
  }

  public void noteArbiter(Statement.OnConflict conflict, IndexDescriptor index) {
    put(arbiters, conflict, index);
    noteRequiredKey(index.oid());
  }

  /// A join has an entry only if it has an alias.
  public @Nullable RangeEntry entry(FromItem item) {
    return entries.get(item);
  }

  public void noteEntry(FromItem item, RangeEntry entry) {
    put(entries, item, entry);
  }

  public @Nullable List<Merged> merged(FromItem.Join join) {
    return merged.get(join);
  }

  public void noteMerged(FromItem.Join join, List<Merged> pairs) {
    put(merged, join, pairs);
  }
}
