package io.massifdb.systemcatalog.dependency;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.zone.ZoneDatabase;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.tree.Expr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Ties an index to the rules of the time zones that its expressions name. Nodes take those rules
/// from their JDK, and one with other rules would compute other entries for the same row.
///
/// A record is `ALL/NAMED`: the fingerprints of all zones and of the named ones. A node agrees if
/// either is its own. The first spares a node with the same JDK the analysis, and keeps the index
/// writable when a routine comes to name another zone. The second lets a JDK change other zones.
public final class IndexZoneRules {
  private static final String SEPARATOR = "/";

  private IndexZoneRules() {}

  /// Returns the index with the record of this node's rules, or with none if it depends on none.
  public static IndexDescriptor recorded(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    // The index of a partitioned table has no entries of its own.
    String named = table.isPartitioned() ? "" : ofNamedZones(table, index, catalog);
    return index.withZoneRules(
        named.isEmpty() ? "" : ZoneDatabase.fingerprint() + SEPARATOR + named);
  }

  /// Records this node's rules for the indexes of new tables, which may be copies of others, and
  /// for those of changed tables that have no record yet.
  public static CatalogSnapshot recordedSince(CatalogSnapshot before, CatalogSnapshot after) {
    CatalogSnapshot result = after;
    for (TableDescriptor table : after.tablesChangedSince(before)) {
      result = withRecords(table, before.table(table.id()).isEmpty(), result);
    }
    return result;
  }

  /// Records this node's rules for all indexes that lack a record. Returns its argument if none
  /// does.
  public static CatalogSnapshot completed(CatalogSnapshot catalog) {
    CatalogSnapshot result = catalog;
    for (Relation relation : catalog.relations()) {
      if (relation instanceof TableDescriptor table) {
        result = withRecords(table, false, result);
      }
    }
    return result;
  }

  private static CatalogSnapshot withRecords(
      TableDescriptor table, boolean replace, CatalogSnapshot catalog) {
    List<IndexDescriptor> indexes =
        Each.map(
            table.indexes(),
            it -> replace || it.zoneRules().isEmpty() ? recorded(table, it, catalog) : it);
    return indexes.equals(table.indexes()) ? catalog : catalog.with(table.withIndexes(indexes));
  }

  /// Whether the index was built under other rules than this node's.
  public static boolean differ(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    String stored = index.zoneRules();
    if (stored.isEmpty() || stored.startsWith(ZoneDatabase.fingerprint() + SEPARATOR)) {
      return false;
    }
    String named = ofNamedZones(table, index, catalog);
    return !named.isEmpty() && !stored.endsWith(SEPARATOR + named);
  }

  /// Throws 55000 unless this node may write the index.
  public static void requireSame(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    if (differ(table, index, catalog)) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "index \"%s\" of table \"%s\" was built under other time zone rules"
              .formatted(index.name(), table.name()),
          "This node has the rules " + ZoneDatabase.version() + " of its JDK.",
          "Give all nodes the same JDK, and then run REINDEX TABLE.");
    }
  }

  /// Returns this node's fingerprint of the zones that the index names, or of all zones if it
  /// computes a name or a statement. It is empty if the index depends on no rules.
  private static String ofNamedZones(
      TableDescriptor table, IndexDescriptor index, CatalogSnapshot catalog) {
    List<String> names = new ArrayList<>();
    for (ColumnDescriptor column : table.columns()) {
      ReachedCode code =
          column.isGenerated() && index.uses(column.id()) ? reached(table, column, catalog) : null;
      if (code == null) {
        continue;
      }
      if (code.isDynamic()) {
        return ZoneDatabase.fingerprint();
      }
      code.routines().stream()
          .flatMap(it -> it.options().settings().stream())
          .filter(it -> it.name().equalsIgnoreCase("timezone"))
          .forEach(it -> names.add(it.value()));
      for (Expr.Call call : code.calls()) {
        Expr zone = zoneOf(call);
        while (zone instanceof Expr.Cast cast) {
          zone = cast.operand();
        }
        if (zone instanceof Expr.Literal literal) {
          names.add(literal.text());
        } else if (zone != null) {
          return ZoneDatabase.fingerprint();
        }
      }
    }
    return names.isEmpty() ? "" : ZoneDatabase.fingerprintOf(names);
  }

  /// Null for a definition that an earlier release has left broken, which computes no entries.
  private static @Nullable ReachedCode reached(
      TableDescriptor table, ColumnDescriptor column, CatalogSnapshot catalog) {
    // The search looks at objects that the statement does not use, and must not lock them.
    CatalogSnapshot unobserved = catalog.withVersion(catalog.version());
    try {
      return ReachedCode.of(Definition.of(table, column.id()), unobserved);
    } catch (SqlException _) {
      Work.checkpoint();
      return null;
    }
  }

  /// Returns the argument that names a zone, if the call has one.
  private static @Nullable Expr zoneOf(Expr.Call call) {
    List<Expr> arguments = call.arguments();
    return switch (call.simpleName()) {
      case "timezone" -> arguments.size() == 2 ? arguments.getFirst() : null;
      case "date_trunc", "date_add", "date_subtract" ->
          arguments.size() == 3 ? arguments.getLast() : null;
      case "generate_series" -> arguments.size() == 4 ? arguments.getLast() : null;
      case "make_timestamptz" -> arguments.size() == 7 ? arguments.getLast() : null;
      default -> null;
    };
  }
}
