package io.massifdb.sqlfrontend.bind.dml;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Policy;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.StampColumn;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.partition.InheritedIdentities;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlfrontend.algebra.InputRow;
import io.massifdb.sqlfrontend.algebra.LockingScan;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.algebra.SecurityBarrier;
import io.massifdb.sqlfrontend.bind.expression.SystemColumns;
import io.massifdb.sqlfrontend.bind.expression.TableEntries;
import io.massifdb.sqlfrontend.bind.query.RelationLookup;
import io.massifdb.sqlfrontend.bind.query.Relations;
import io.massifdb.sqlfrontend.bind.query.Source;
import io.massifdb.sqlfrontend.bind.query.TablePolicies;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.result.BoundStatement;
import io.massifdb.sqlfrontend.bind.result.CheckKind;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.bind.scope.AccessLog;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Resolutions;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.bind.scope.SystemColumnUses;
import io.massifdb.sqlfrontend.tree.FromItem;
import io.massifdb.sqlfrontend.tree.Only;
import io.massifdb.sqlfrontend.tree.RowLock;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/// The table that a statement changes, perhaps through simple views. A view whose INSTEAD OF
/// trigger does the work stands for the table.
final class DmlTarget {
  /// One row of the table as the statement sees it.
  ///
  /// @param entry of the relation that the statement names
  /// @param views the scope of each view's own expressions, the innermost view first
  record Row(Rows rows, RangeEntry entry, List<Scope> views) {
    /// The table's columns, without the stamp that a scan may add.
    List<Column> stored() {
      return Each.filter(rows.columns(), it -> !it.name().equals(StampColumn.NAME));
    }
  }

  private final Scope scope;
  private final Binding binding;
  private final String alias;
  private final boolean merges;

  /// The innermost first.
  private final List<SimpleView> views = new ArrayList<>();

  private final TableDescriptor named;
  private final String namedSchema;

  /// The statement or its innermost view says ONLY of a partitioned table, which has no rows of its
  /// own.
  private boolean empty;

  /// Null unless the statement is part of a routine's stored body, or about to be.
  private final Resolutions.@Nullable ChangedTable stored;

  private final WritePolicies policies;
  private TableDescriptor table;
  private String schema;
  private AccessLog access;

  /// Gives `xmin` of the [#written] row. It is null in a MERGE, which both stores and deletes rows.
  private @Nullable Supplier<RexNode> writtenStamp;

  /// Notes what the statement does with the relation that it names.
  private final AccessLog namedAccess;

  DmlTarget(Statement.Change change, Scope scope) {
    SqlIdentifier name = change.table();
    SqlIdentifier alias = change.alias();
    this.merges = change instanceof Statement.Merge;
    this.scope = scope;
    this.binding = scope.binding();
    this.writtenStamp = merges ? null : () -> SystemColumns.ownStamp(binding);
    this.namedAccess = scope.access().withOwnReadFlag();
    this.access = namedAccess;
    RelationLookup.Found found = RelationLookup.find(name.names, Errors.position(name), scope);
    this.named = reached(changeable(found, name), name instanceof Only, change);
    this.namedSchema = found.schema();
    this.empty = name instanceof Only && named.isPartitioned();
    this.table = named;
    this.schema = namedSchema;
    this.alias = alias == null ? named.name() : alias.getSimple();
    this.stored =
        isDefinition() || StoredText.isReference(name.names.getLast())
            ? items(name, alias, named)
            : null;
    if (stored != null) {
      binding.resolutions().noteChangedTable(name, stored);
    }
    boolean cascaded = false;
    ViewEvents events = ViewEvents.of(change);
    while (table.isView() && !isDefinition() && !events.areAllReplaced(table)) {
      String verb = events.verb(table);
      TableProperties.CheckOption option = table.properties().checkOption();
      SimpleView view =
          SimpleView.of(
              table,
              verb,
              access,
              cascaded || option != TableProperties.CheckOption.NONE,
              scope.binding().context().catalog());
      events.requireNoneReplaced(table);
      cascaded |= option == TableProperties.CheckOption.CASCADED;
      views.addFirst(view);
      if (SystemColumnUses.mayNeedStamp(requireNonNull(table.viewSql()))) {
        binding.systemColumns().announce(List.of(Relations.definition(table)));
      }
      access = access.through(table).below(namedAccess);
      found = RelationLookup.find(view.base().name(), 0, Scope.root(binding, access));
      if (!(found.relation() instanceof TableDescriptor below) || below.isMaterializedView()) {
        throw SimpleView.notUpdatable(table, verb);
      }
      table = reached(below, view.base().only(), change);
      empty = view.base().only() && below.isPartitioned();
      schema = found.schema();
    }

    this.policies = new WritePolicies(table, schema, access, scope);
  }

  /// INSERT concerns only the table that it names, not those that inherit from it.
  private TableDescriptor reached(TableDescriptor found, boolean only, Statement.Change change) {
    TableDescriptor own = InheritedIdentities.of(binding.context().catalog(), found);
    return only || change instanceof Statement.Insert ? own : Relations.withHeirs(own, binding);
  }

  /// Whether the statement is bound to be stored or shown. Checks that depend on triggers or
  /// indexes then wait until it runs: a dump creates those after the routines.
  boolean isDefinition() {
    return binding.resolutions().areKept();
  }

  private static Resolutions.ChangedTable items(
      SqlIdentifier name, @Nullable SqlIdentifier alias, TableDescriptor table) {
    FromItem.Alias given =
        alias == null ? null : new FromItem.Alias(alias.getSimple(), List.of(), List.of());
    return new Resolutions.ChangedTable(
        table,
        new FromItem.Table(name.names, given, 0, name instanceof Only),
        new FromItem.Table(name.names, null, 0));
  }

  private static TableDescriptor changeable(RelationLookup.Found found, SqlIdentifier name) {
    Relation relation = found.relation();
    if (relation == null) {
      throw Errors.at(
          name,
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: \"" + name.names.getLast() + "\" is a system catalog");
    }
    if (relation instanceof TableDescriptor table && !table.isMaterializedView()) {
      return table;
    }
    throw Errors.at(
        name,
        SqlState.WRONG_OBJECT_TYPE,
        "cannot change " + relation.kindName() + " \"" + relation.name() + "\"");
  }

  /// The table whose rows are written.
  TableDescriptor table() {
    return table;
  }

  /// The table or the view that the statement names.
  TableDescriptor named() {
    return named;
  }

  /// The places of the primary key's columns in a row of the table. A view has none.
  List<Integer> keyPlaces() {
    return table.isView()
        ? List.of()
        : Each.map(
            table.primary().columnIds(), id -> table.publicColumns().indexOf(table.column(id)));
  }

  /// Scans the existing rows and locks each one.
  Row scan(boolean deletes) {
    if (table.isView()) {
      RelNode shown = Relations.rowsOf(table, Scope.root(binding, access));
      return row(
          TablePolicies.isBarrier(table, binding) ? new SecurityBarrier(shown) : shown,
          alias,
          scope,
          null);
    }
    TableScan scan = Scans.of(binding.cluster(), schema, binding.systemColumns().scanned(table));
    Row row =
        row(
            new LockingScan(scan, deletes ? RowLock.OF_DELETE : RowLock.OF_UPDATE),
            alias,
            scope,
            null);
    Column last = row.rows().columns().getLast();
    if (deletes && !merges) {
      writtenStamp = last.name().equals(StampColumn.NAME) ? last::read : null;
    }
    return row;
  }

  /// The row that the statement stores or deletes.
  Row written(Scope reader) {
    return row(inputRow(), alias, reader, writtenStamp);
  }

  /// A row that the executor supplies.
  Row input(Scope reader) {
    return input(alias, reader);
  }

  /// Like [#input(Scope)], for a row whose stamp the executor supplies too.
  Row stampedInput(Scope reader, Supplier<RexNode> stamp) {
    return row(inputRow(), alias, reader, stamp);
  }

  /// Says where the row that MERGE returns has its stamp from.
  void returnsStamp(Supplier<RexNode> stamp) {
    writtenStamp = stamp;
  }

  Row input(String name, Scope reader) {
    return row(inputRow(), name, reader, null);
  }

  private InputRow inputRow() {
    return new InputRow(binding.cluster(), Scans.rowType(binding.cluster(), table));
  }

  private Row row(RelNode node, String name, Scope reader, @Nullable Supplier<RexNode> stamp) {
    Rows rows = reader.rows(node);
    RangeEntry entry =
        TableEntries.of(
            table.name(),
            null,
            rows.columns(),
            new RangeEntry.Stored(table.id(), schema, table, access).withStamp(stamp),
            reader);
    List<Scope> scopes = new ArrayList<>();
    for (SimpleView view : views) {
      scopes.add(view.scope(entry, reader));
      entry = view.entry(scopes.getLast(), rows.columns(), namedSchema);
    }
    return new Row(rows, withItem(entry.named(name)), scopes);
  }

  /// A stored body refers to the columns of its target as it does to those of an item of FROM.
  private RangeEntry withItem(RangeEntry entry) {
    if (stored == null) {
      return entry;
    }
    FromItem.Table item = entry.name().equals(alias) ? stored.row() : stored.excluded();
    List<Attribute> attributes = Each.map(entry.attributes(), it -> it.named(it.name(), item));
    RangeEntry listed =
        RangeEntry.of(entry.name(), item, attributes, entry.columns(), entry.relation())
            .namedBy(item);
    binding.resolutions().noteEntry(item, listed);
    return listed;
  }

  WritePolicies policies() {
    return policies;
  }

  /// The row with the conditions of the command's policies, and of the views.
  Source visible(Row row, Policy.Command command) {
    Rows rows =
        policies.visible(
            empty ? row.rows().filter(binding.rex().makeLiteral(false)) : row.rows(), command);
    for (int i = 0; i < views.size(); i++) {
      RexNode condition = views.get(i).condition(row.views().get(i));
      rows = condition == null ? rows : rows.filter(condition);
      if (TablePolicies.isBarrier(views.get(i).descriptor(), binding)) {
        rows = rows.over(new SecurityBarrier(rows.node()));
      }
    }
    return Source.of(rows, row.entry(), scope);
  }

  boolean writesThroughViews() {
    return !views.isEmpty();
  }

  /// The value, or an error if a view hides the row, which the statement found by its key.
  RexNode guardedByViews(RexNode value, Row row) {
    List<TablePolicies.Requirement> shown = new ArrayList<>();
    for (int i = views.size() - 1; i >= 0; i--) {
      SimpleView view = views.get(i);
      RexNode condition =
          i == 0 && empty ? binding.rex().makeLiteral(false) : view.condition(row.views().get(i));
      if (condition != null) {
        shown.addFirst(
            new TablePolicies.Requirement(
                binding.test(SqlStdOperatorTable.IS_TRUE, condition),
                "ON CONFLICT DO UPDATE cannot change a row that view \"%s\" hides"
                    .formatted(view.descriptor().name())));
      }
    }
    return TablePolicies.guarded(value, shown, SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, binding);
  }

  /// A conflict tells whether a row has these keys, so naming the index takes SELECT on them.
  void noteKeysRead(IndexDescriptor index) {
    namedAccess.noteRead();
    for (int id : index.columnIds()) {
      if (!table.column(id).hidden()) {
        access.reads(table, id);
      }
    }
  }

  /// A column of the named relation.
  ColumnDescriptor column(SqlIdentifier name) {
    int id = StoredText.columnId(name.getSimple());
    ColumnDescriptor found =
        (id != 0 ? named.findColumn(id) : named.column(name.getSimple()))
            .filter(column -> column.state().isPublic() && !column.hidden())
            .orElseThrow(() ->
                Errors.at(
                    name,
                    SqlState.UNDEFINED_COLUMN,
                    "column \"%s\" of relation \"%s\" does not exist"
                        .formatted(name.getSimple(), named.name())));
    binding.resolutions().noteWrittenColumn(name, found);
    return found;
  }

  /// The table's column that a column of the named relation shows, with the privilege noted on the
  /// way down.
  ///
  /// @param privilege `insert` or `update`
  ColumnDescriptor written(ColumnDescriptor column, String privilege) {
    ColumnDescriptor present = column;
    List<Scope> scopes = views.isEmpty() ? List.of() : written(scope).views();
    for (int i = views.size() - 1; i >= 0; i--) {
      TableDescriptor view = views.get(i).descriptor();
      views.get(i).access().note(view, privilege, present.id());
      Heading.Origin below =
          views.get(i).columns(scopes.get(i)).get(view.ordinal(present.id())).origin();
      if (below == null) {
        throw notUpdatable(privilege, present, view);
      }
      present = (i == 0 ? table : views.get(i - 1).descriptor()).column(below.columnId());
    }
    access.note(table, privilege, present.id());
    if (!present.hidden()) {
      noteIdentity(privilege);
    }
    return present;
  }

  /// Returns the value of `SET c = DEFAULT`. Unlike INSERT, it ignores defaults below the named
  /// view.
  ///
  /// @param shown the column of the named relation
  /// @param column the table's column behind it
  RexNode defaultInUpdate(ColumnDescriptor shown, ColumnDescriptor column) {
    boolean computed =
        column.isGenerated() || column.filling() == ColumnDescriptor.Filling.IDENTITY_ALWAYS;
    return TableExpressions.defaultOf(computed ? column : shown, binding);
  }

  /// Whether this column of the named relation has a default that a view gives it.
  boolean hasViewDefault(ColumnDescriptor shown) {
    return !views.isEmpty() && shown.defaultSql() != null;
  }

  /// Returns the outermost view column that gives a default to this column of the table.
  @Nullable ColumnDescriptor viewDefault(ColumnDescriptor column) {
    for (int i = views.size() - 1; i >= 0; i--) {
      for (ColumnDescriptor shown : views.get(i).descriptor().columns()) {
        if (shown.defaultSql() != null && shownId(i, shown.id()) == column.id()) {
          return shown;
        }
      }
    }
    return null;
  }

  /// Refuses an INSERT if a view has a default for a column that the table lacks.
  void requireStorableDefaults() {
    for (int i = views.size() - 1; i >= 0; i--) {
      TableDescriptor view = views.get(i).descriptor();
      for (ColumnDescriptor shown : view.columns()) {
        if (shown.defaultSql() != null && shownId(i, shown.id()) == 0) {
          throw notUpdatable("insert", shown, view);
        }
      }
    }
  }

  private SqlException notUpdatable(
      String privilege, ColumnDescriptor column, TableDescriptor view) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "cannot %s column \"%s\" of view \"%s\""
            .formatted(
                merges ? "merge into" : privilege.equals("insert") ? "insert into" : privilege,
                column.name(),
                view.name()),
        "View columns that are not columns of their base relation are not updatable.",
        null);
  }

  /// The id of the table's column that a column of one of the views shows; 0 for none.
  private int shownId(int view, int columnId) {
    List<Scope> scopes = written(scope).views();
    int id = columnId;
    for (int i = view; i >= 0 && id != 0; i--) {
      Heading.Origin below =
          views.get(i).columns(scopes.get(i)).get(views.get(i).descriptor().ordinal(id)).origin();
      id = below == null ? 0 : below.columnId();
    }
    return id;
  }

  /// Records a required privilege that is not tied to a specific column.
  ///
  /// @param columnId as in [Access.OnRelation]
  void note(String privilege, int columnId) {
    views.forEach(view -> view.access().note(view.descriptor(), privilege, columnId));
    access.note(table, privilege, columnId);
    noteIdentity(privilege);
  }

  /// The executor checks the partitions of a table, once it knows which of them are pruned.
  private void noteIdentity(String privilege) {
    if (privilege.equals("insert") || table.isView() || table.hasLeaves()) {
      return;
    }
    Publication.Action action =
        privilege.equals("update") ? Publication.Action.UPDATE : Publication.Action.DELETE;
    if (ReplicaIdentity.refusal(action, table, binding.context().catalog()).isPresent()) {
      binding.user().note(new Access.WithoutIdentity(table.id(), action));
    }
  }

  /// Also checks the command's policies and the conditions of views WITH CHECK OPTION.
  BoundStatement.NewRow newRow(Policy.Command command, boolean updatesOnConflict) {
    List<BoundStatement.Check> checks = new ArrayList<>(policies.checks(command, CheckKind.POLICY));
    if (updatesOnConflict) {
      checks.addAll(policies.checks(Policy.Command.UPDATE, CheckKind.POLICY_AFTER_CONFLICT));
    }
    BoundStatement.NewRow own = newRow();
    checks.addAll(own.checks());
    return new BoundStatement.NewRow(own.generated(), checks);
  }

  private BoundStatement.NewRow newRow() {
    BoundStatement.NewRow own = TableExpressions.newRow(table, binding);
    if (views.stream().noneMatch(SimpleView::checked)) {
      return own;
    }
    List<BoundStatement.Check> checks = new ArrayList<>(own.checks());
    Row row = written(scope);
    for (int i = 0; i < views.size(); i++) {
      SimpleView view = views.get(i);
      RexNode condition = view.checked() ? view.condition(row.views().get(i)) : null;
      if (condition != null) {
        // A row for which the condition is unknown is not in the view.
        RexNode holds = binding.test(SqlStdOperatorTable.IS_TRUE, condition);
        checks.add(
            new BoundStatement.Check(
                view.descriptor().name(),
                CheckKind.VIEW,
                TableExpressions.of(row.rows(), List.of(holds))));
      }
    }
    return new BoundStatement.NewRow(own.generated(), checks);
  }
}
