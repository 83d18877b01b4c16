package io.massifdb.sqlfrontend.bind.query;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.SpanningTable;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.expression.TableEntries;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.result.BoundQuery;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.NamedQuery;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.RowLock;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.jspecify.annotations.Nullable;

/// A name in FROM: a CTE, a table, a view, a sequence or a system table.
public final class Relations {
  private final Scope scope;
  private final Binding binding;

  Relations(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
  }

  Source bind(FromItem.Table item, RowLocks locks) {
    FromItem.Alias alias = FromBinder.withoutTypes(item);
    String last = item.name().getLast();
    NamedQuery cte = item.name().size() == 1 ? scope.cte(last) : null;
    AsOf asOf = item.asOf();
    if (asOf != null) {
      return new PastRelations(scope).bind(item, asOf, cte != null, locks);
    }
    if (cte != null) {
      return query(
          item,
          alias == null ? last : alias.name(),
          cte.read(item.position()),
          cte.hiddenColumns());
    }
    StoredRows stored = binding.context().stored();
    if (stored != null && item.name().equals(List.of(StoredRows.SCHEMA, stored.name()))) {
      return query(item, alias == null ? last : alias.name(), stored(stored, binding), 0);
    }
    StoredRows named = item.name().size() == 1 ? scope.variables().relation(last) : null;
    if (named != null) {
      return query(item, alias == null ? last : alias.name(), stored(named, binding), 0);
    }
    RelationLookup.Found found = RelationLookup.find(item.name(), item.position(), scope);
    Relation relation = found.relation();
    if (relation == null) {
      return system(item, requireNonNull(found.system()));
    }
    scope.access().reads(relation, Access.ANY_COLUMN);
    if (!(relation instanceof TableDescriptor own)) {
      return system(item, SystemRelation.of((SequenceDescriptor) relation, found.schema()));
    }
    TableDescriptor table = item.only() ? own : withHeirs(own, binding);
    String name = alias == null ? table.name() : alias.name();
    RowLock lock = locks.of(name);
    if (lock != null) {
      // Any column's UPDATE is enough to lock a row.
      scope.access().note(table, "update", Access.ANY_COLUMN);
    }
    Rows rows = table.isView() ? viewRows(table, lock) : tableRows(table, found.schema(), lock);
    rows = visible(table, found.schema(), rows, lock != null);
    if (item.only() && table.isPartitioned()) {
      rows = rows.filter(binding.rex().makeLiteral(false));
    }
    RangeEntry.Stored source =
        new RangeEntry.Stored(table.id(), found.schema(), table, scope.access());
    return Source.of(
        rows, TableEntries.of(name, item, rows.columns(), source, scope).namedBy(item), scope);
  }

  /// A definition depends only on the table that it names, and finds the heirs when it is used.
  public static TableDescriptor withHeirs(TableDescriptor table, Binding binding) {
    return binding.resolutions().areKept()
        ? table
        : SpanningTable.of(binding.context().catalog(), table);
  }

  private Rows tableRows(TableDescriptor table, String schema, @Nullable RowLock lock) {
    Rows rows = scope.rows(scan(table, schema, lock));
    if (lock != null) {
      scope.level().paddedSides().addTable(lock, rows);
    }
    return rows;
  }

  private Rows viewRows(TableDescriptor view, @Nullable RowLock lock) {
    if (lock == null) {
      return OpenQuery.of(scope, view(view)).rows();
    }
    RowLocks locks = new RowLocks(lock, List.of());
    OpenQuery query = open(view, accessThrough(view), locks);
    Rows rows = OpenQuery.of(scope, query.finish()).rows();
    locks.noteQuery(query, rows, scope);
    return rows;
  }

  /// Filters out the rows that policies or a `security_barrier` view hide from the reader.
  private Rows visible(TableDescriptor table, String schema, Rows rows, boolean locked) {
    if (table.isView()) {
      return TablePolicies.isBarrier(table, binding)
          ? rows.over(new SecurityBarrier(rows.node()))
          : rows;
    }
    TablePolicies policies = TablePolicies.of(table, schema, scope.access(), scope);
    List<Policy.Command> commands =
        locked
            ? List.of(Policy.Command.SELECT, Policy.Command.UPDATE)
            : List.of(Policy.Command.SELECT);
    return policies == null
        ? rows
        : rows.over(new SecurityBarrier(policies.visible(rows, commands).node()));
  }

  /// Scans the rows that a step of the statement stored.
  public static BoundQuery stored(StoredRows rows, Binding binding) {
    List<Heading> headings = new ArrayList<>();
    rows.columns()
        .forEach(it -> headings.add(new Heading(it, rows.types().get(headings.size()), null)));
    return new BoundQuery(Scans.of(binding.cluster(), rows), headings);
  }

  private Source query(FromItem.Table item, String name, BoundQuery query, int hidden) {
    Rows rows = scope.rows(query.rows());
    RangeEntry entry = RangeEntry.of(name, item, query.columns(), rows.columns());
    List<Attribute> attributes = new ArrayList<>(entry.attributes());
    for (int i = attributes.size() - hidden; i < attributes.size(); i++) {
      Attribute it = attributes.get(i);
      attributes.set(i, new Attribute(it.name(), item, it.origin(), false, it.reader()));
    }
    return Source.of(rows, entry.with(attributes).renamed(item.alias()), scope);
  }

  private Source system(FromItem.Table item, SystemRelation table) {
    Rows rows = scope.rows(Scans.of(binding.cluster(), table));
    List<Attribute> attributes =
        rows.columns().stream()
            .map(it -> new Attribute(it.name(), item, null, true, it::read))
            .toList();
    FromItem.Alias alias = item.alias();
    RangeEntry entry =
        RangeEntry.of(
            alias == null ? table.name() : alias.name(),
            item,
            attributes,
            rows.columns(),
            new RangeEntry.Stored(table, scope.access()));
    return Source.of(rows, entry.renamed(alias), scope);
  }

  private RelNode scan(TableDescriptor table, String schema, @Nullable RowLock lock) {
    if (!table.properties().populated() && !binding.resolutions().areKept()) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "materialized view \"" + table.name() + "\" has not been populated",
          null,
          "Use the REFRESH MATERIALIZED VIEW command.");
    }
    TableScan scan = Scans.of(binding.cluster(), schema, binding.systemColumns().scanned(table));
    return lock == null ? scan : new LockingScan(scan, lock);
  }

  public static RelNode rowsOf(TableDescriptor view, Scope scope) {
    return new Relations(scope).view(view).rows();
  }

  private AccessLog accessThrough(TableDescriptor view) {
    return scope.access().through(TablePolicies.currentDescriptor(view, binding));
  }

  private OpenQuery open(TableDescriptor view, AccessLog access, RowLocks locks) {
    return QueryBinder.bind(definition(view), Scope.root(binding, access), locks, Ctes.Steps.NONE);
  }

  private BoundQuery view(TableDescriptor view) {
    AccessLog access = accessThrough(view);
    Supplier<BoundQuery> query = () -> open(view, access, RowLocks.NONE).finish();
    NamedQuery reused = binding.views().get(view.id());
    if (reused == null) {
      reused = ReusedQuery.ofView(view.name(), () -> binding.ofStored(query), binding);
      binding.views().put(view.id(), reused);
    }
    return reused.read(0);
  }

  public static QueryExpr definition(TableDescriptor view) {
    return ((Statement.Query) SqlParser.parseOne(requireNonNull(view.viewSql())).statement())
        .node();
  }
}
