package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.sqlfrontend.deparse.DefinitionTree;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.systemcatalog.dependency.ReachedCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A column that takes its values from a sequence, in a table that stores rows.
///
/// @param column null if a trigger draws from the sequence, for any column
/// @param owned whether the column, or that of an ancestor, owns the sequence
/// @param plain whether the column gets the sequence's values as they are
public record SequenceColumn(
    TableDescriptor table, @Nullable ColumnDescriptor column, boolean owned, boolean plain) {
  private static final Pattern NAME = Pattern.compile("\"[^\"]+\"|[\\p{L}\\p{N}_$]+");

  /// The columns of these tables by the ids of their sequences.
  public static SortedMap<Long, List<SequenceColumn>> bySequence(
      List<TableDescriptor> tables, CatalogSnapshot catalog) {
    SortedMap<Long, List<SequenceColumn>> found = new TreeMap<>();
    for (TableDescriptor table : Each.filter(tables, it -> !it.isPartitioned())) {
      List<TableDescriptor> lineage = PartitionTree.lineage(catalog, table);
      for (ColumnDescriptor column : table.publicColumns()) {
        // A row that is inserted through an ancestor gets that ancestor's default.
        Map<Long, SequenceColumn> uses = new TreeMap<>();
        for (TableDescriptor holder : lineage) {
          holder
              .column(column.name())
              .ifPresent(it -> addUses(table, column, holder, it, catalog, uses));
        }
        uses.forEach((id, use) -> found.computeIfAbsent(id, _ -> new ArrayList<>()).add(use));
      }
      for (Trigger trigger : table.triggers().list()) {
        if (trigger.time() == Trigger.Time.BEFORE && trigger.forEachRow()) {
          for (long id :
              reached(Definition.of(table, trigger), trigger.action().arguments(), catalog)) {
            found
                .computeIfAbsent(id, _ -> new ArrayList<>())
                .add(new SequenceColumn(table, null, /* owned= */ false, /* plain= */ false));
          }
        }
      }
    }
    return found;
  }

  /// @param declared the column as the table or an ancestor, the `holder`, has it
  private static void addUses(
      TableDescriptor table,
      ColumnDescriptor column,
      TableDescriptor holder,
      ColumnDescriptor declared,
      CatalogSnapshot catalog,
      Map<Long, SequenceColumn> into) {
    Definition source = null;
    if (declared.defaultSql() != null) {
      source = Definition.of(holder, declared.id());
    } else if (catalog.relation(declared.type().catalogOid()).orElse(null)
        instanceof TypeDescriptor type) {
      source = Definition.defaultOf(type);
    }
    List<Long> owned =
        Each.map(catalog.ownedSequences(holder.id(), declared.id()), SequenceDescriptor::id);
    Set<Long> drawn = source == null ? Set.of() : reached(source, List.of(), catalog);
    Set<Long> all = new TreeSet<>(drawn);
    all.addAll(owned);
    for (long id : all) {
      boolean plain =
          source == null || !drawn.contains(id) || isNextValue(source, catalog, new HashSet<>());
      into.merge(
          id,
          new SequenceColumn(table, column, owned.contains(id), plain),
          (one, other) ->
              new SequenceColumn(
                  table, column, one.owned || other.owned, one.plain && other.plain));
    }
  }

  /// The sequences that a definition or the routines behind it name. In a body that is a string,
  /// each word counts for every sequence of that name.
  private static Set<Long> reached(
      Definition definition, List<String> arguments, CatalogSnapshot catalog) {
    Set<Long> ids = new TreeSet<>();
    definition.references().forEach(it -> ids.add(it.objectId()));
    if (Each.any(ids, id -> catalog.routine(id).isPresent())) {
      for (RoutineDescriptor routine : ReachedCode.of(definition, catalog).routines()) {
        Definition.of(routine)
            .forEach(part -> part.references().forEach(it -> ids.add(it.objectId())));
        String body = routine.body().source();
        if (!routine.body().isResolved() && body.toLowerCase(Locale.ROOT).contains("nextval")) {
          NAME.matcher(body + " " + String.join(" ", arguments))
              .results()
              .map(MatchResult::group)
              .map(it -> it.startsWith("\"") ? it.replace("\"", "") : it.toLowerCase(Locale.ROOT))
              .forEach(name -> ids.addAll(catalog.idsByName(routine.databaseId(), name)));
        }
      }
    }
    ids.removeIf(id -> !(catalog.relation(id).orElse(null) instanceof SequenceDescriptor));
    return ids;
  }

  /// Whether the definition is a call of `nextval`, or of a function that returns just that.
  private static boolean isNextValue(
      Definition definition, CatalogSnapshot catalog, Set<Long> seen) {
    List<DefinitionTree> trees = DefinitionTree.of(definition);
    Expr value = trees.size() == 1 ? trees.getFirst().expression() : null;
    while (value instanceof Expr.Cast cast) {
      value = cast.operand();
    }
    if (!(value instanceof Expr.Call call)) {
      return false;
    }
    return call.simpleName().equals("nextval")
        || catalog
            .routine(StoredText.objectId(call.simpleName()))
            .filter(it -> it.body().isResolved() && seen.add(it.id()))
            .filter(it -> isNextValue(Definition.bodyOf(it), catalog, seen))
            .isPresent();
  }

  /// The same use in an earlier version of the table; null if that lacks the column.
  public @Nullable SequenceColumn in(TableDescriptor earlier) {
    ColumnDescriptor former = column == null ? null : earlier.findColumn(column.id()).orElse(null);
    return column != null && former == null
        ? null
        : new SequenceColumn(earlier, former, owned, plain);
  }

  /// Whether its values can be compared with a position of the sequence.
  public boolean holdsNumbers() {
    return column != null
        && (column.type().kind().isInteger() || column.type().kind() == TypeKind.NUMERIC);
  }

  /// Whether a sequence that is beyond its values cannot give one of them again.
  public boolean showsPosition() {
    return plain && holdsNumbers();
  }

  /// Whether a key keeps two rows from having the same value.
  public boolean isUnique() {
    return column != null
        && Each.any(
            table.allIndexes(),
            it ->
                it.isDeclaredUnique()
                    && it.predicateSql() == null
                    && it.columnIds().equals(List.of(column.id())));
  }
}
