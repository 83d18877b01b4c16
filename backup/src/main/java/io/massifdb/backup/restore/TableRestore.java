package io.massifdb.backup.restore;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.restore.catalog.EntryRewriter;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.LiveObjects;
import io.massifdb.backup.restore.catalog.LossReport;
import io.massifdb.backup.restore.catalog.PastCatalog;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.RestoreRequest;
import io.massifdb.backup.restore.catalog.RestoredTtls;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritanceTree;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlfrontend.tree.JobStatement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.calcite.sql.SqlIdentifier;

/// Brings tables back from the history. A dropped table is restored, a dropped partition is also
/// attached again, and a truncated table gets a [Refill]. All of it commits at once.
final class TableRestore {
  static final String BESIDE = "Restore it beside the present table WITH new_table_name.";

  private final AttendedJob job;
  private final JobStatement.Restore statement;
  private final HistorySource source;
  private final PastCatalog past;
  private final RestoreRights rights;
  private final SortedSet<Long> copied = new TreeSet<>();
  private final SortedMap<Long, Refill> refills = new TreeMap<>();

  /// Dropped partitions whose parents still exist.
  private final List<Orphan> orphans = new ArrayList<>();

  private final List<FormerChild> formerChildren = new ArrayList<>();

  TableRestore(
      AttendedJob job, JobStatement.Restore statement, HistorySource source, PastCatalog past) {
    this.job = job;
    this.statement = statement;
    this.source = source;
    this.past = past;
    this.rights = new RestoreRights(job.transaction().context().with(source.today()).rights());
  }

  /// Returns the id of the job.
  long run(RestoreRequest asked, String description, Consumer<String> warn) {
    sortOut(asked);
    RestoreRequest request =
        new RestoreRequest(
            new BackupScope(BackupScope.Kind.TABLES, List.copyOf(copied)),
            asked.database(),
            asked.skipped(),
            asked.user(),
            asked.table(),
            Map.of(),
            /* fromHistory= */ true);
    CatalogSnapshot catalog = sourceCatalog();
    Selection selection =
        Selection.of(
            catalog,
            LiveObjects.offeredTo(request, catalog, source.today(), /* sameCluster= */ true));
    IdMap ids = source.ids(selection).withGroups(groupsOfOrphans());
    Publishing publishing = new Publishing(job.services(), selection, ids);
    Restoration restoration = publishing.addedTo(source.today());
    List<Refill> truncated = List.copyOf(refills.values());
    rights.requireFor(restoration.catalog(), truncated);
    Set<String> remarks = new LinkedHashSet<>(restoration.remarks());
    remarks.addAll(past.remarks(selection));
    remarks.addAll(EntryRewriter.remarks(selection));
    remarks.addAll(source.sequenceRemarks(selection));
    truncated.forEach(it -> remarks.addAll(lostColumns(it)));
    truncated.forEach(it -> remarks.addAll(movedSince(it)));
    if (asked.isInPlace()) {
      Set<Long> restored = new TreeSet<>(refills.keySet());
      selection.chosen().relations().forEach(it -> restored.add(it.id()));
      remarks.addAll(new LaterPartitions(source, past).remarks(asked.targets().ids(), restored));
    }
    remarks.addAll(publishing.remarksOnRefills(source.today(), refills.keySet()));
    SessionPublishing session = new SessionPublishing(job.transaction(), statement, selection, ids);
    long id =
        job.run(
            JobKind.RESTORE,
            description,
            selection,
            ids,
            (run, cancelled) ->
                source.restore(
                    run,
                    cancelled,
                    selection,
                    ids,
                    restoration.catalog(),
                    Each.map(truncated, Refill::span),
                    loaded ->
                        session.run(
                            run,
                            publishing,
                            truncated,
                            () -> {
                              long rows = loaded.rows();
                              for (Refill refill : truncated) {
                                rows += refill.run(source, job.transaction(), cancelled);
                              }
                              remarks.addAll(connect(session, selection, ids, cancelled));
                              run.report(new JobProgress(1, rows, loaded.bytes()));
                            })));
    remarks.forEach(warn);
    return id;
  }

  private Map<Long, Long> groupsOfOrphans() {
    Map<Long, Long> groups = new TreeMap<>();
    orphans.forEach(it -> groups.putAll(it.groups(source.today())));
    return groups;
  }

  /// Ties the restored tables to the existing objects, and returns warnings of what stays apart.
  private List<String> connect(
      SessionPublishing session, Selection selection, IdMap ids, Runnable cancelled) {
    JobTransaction transaction = job.transaction();
    orphans.forEach(it -> it.attach(transaction, statement, ids));
    formerChildren.forEach(it -> it.attach(transaction, statement, ids));
    ReturningKeys keys = new ReturningKeys(transaction, statement, selection, ids, source.then());
    if (selection.request().isInPlace()) {
      keys.run();
    }
    List<String> remarks = new ArrayList<>(keys.remarks());
    remarks.addAll(pauseTtls(ids));
    CatalogSnapshot after = transaction.context().catalog();
    LossReport losses =
        new LossReport(selection, ids, source.then(), after, /* sameCluster= */ true);
    remarks.addAll(losses.lines(refills.keySet(), keys.obstacles()));
    remarks.addAll(session.giveBack(losses.restrictions()));
    RestoredSequences positions = job.runner().sequences(after, cancelled);
    resumeRestarted(selection, ids, after, positions);
    remarks.addAll(
        new LiveSequences(
                selection,
                ids,
                Each.map(refills.values(), Refill::old),
                source.then(),
                after,
                positions)
            .advance(source.moment(), rights::mayMove));
    return remarks;
  }

  /// Rows that return to an existing table, or to a partition of one, would expire by its TTL.
  private List<String> pauseTtls(IdMap ids) {
    List<Long> tables = new ArrayList<>(refills.keySet());
    orphans.forEach(it -> tables.add(ids.id(it.old().id())));
    JobTransaction transaction = job.transaction();
    List<String> remarks = RestoredTtls.over(tables, transaction.context().catalog()).remarks();
    if (!remarks.isEmpty()) {
      transaction.change(statement, _ -> List.of(), it -> RestoredTtls.over(tables, it).catalog());
    }
    return remarks;
  }

  /// If a table was truncated with RESTART IDENTITY before it was dropped, the successors of its
  /// sequences may have gone further than they did.
  private void resumeRestarted(
      Selection selection, IdMap ids, CatalogSnapshot after, RestoredSequences positions) {
    for (Relation relation : selection.chosen().relations()) {
      if (relation instanceof SequenceDescriptor old
          && after.relation(ids.id(old.id())).orElse(null) instanceof SequenceDescriptor copy) {
        for (long successor : past.successorsOf(old)) {
          var _ = positions.resume(copy, old.withId(successor));
        }
      }
    }
  }

  private void sortOut(RestoreRequest asked) {
    CatalogSnapshot catalog = past.catalog();
    boolean inPlace = asked.isInPlace();
    boolean byStar = Each.any(statement.targets().names(), SqlIdentifier::isStar);
    for (long id : asked.targets().ids()) {
      Relation relation = catalog.relation(id).orElseThrow();
      if (!inPlace) {
        copy(relation);
      } else if (!addLosses(relation) && !byStar) {
        rights.requireOwner(relation);
        throw intact(
            Selection.describe(relation, catalog)
                + " already exists, and no later TRUNCATE was found");
      }
    }
    if (copied.isEmpty() && refills.isEmpty()) {
      throw intact("nothing that matches was dropped or truncated since");
    }
    for (long id : inPlace ? copied : Set.<Long>of()) {
      catalog
          .table(id)
          .filter(it ->
              source
                  .today()
                  .table(it.partitioning().parentId())
                  .filter(parent -> parent.databaseId() == job.session().databaseId())
                  .isPresent())
          .ifPresent(it -> orphans.add(new Orphan(it, catalog)));
    }
    for (long id : inPlace ? copied : Set.<Long>of()) {
      catalog.table(id).ifPresent(this::addFormerChildren);
    }
  }

  /// Notes the table and those of its heirs that had a parent which still exists.
  private void addFormerChildren(TableDescriptor table) {
    List<TableDescriptor> tree = InheritanceTree.subtree(past.catalog(), table);
    for (TableDescriptor each : tree) {
      List<TableDescriptor> parents =
          Each.filter(
              InheritanceTree.parents(past.catalog(), each),
              it ->
                  !tree.contains(it)
                      && it.databaseId() == job.session().databaseId()
                      && source.today().table(it.id()).isPresent());
      if (!parents.isEmpty() && !Each.any(formerChildren, it -> it.old().id() == each.id())) {
        formerChildren.add(new FormerChild(each, parents));
      }
    }
  }

  private static SqlException intact(String message) {
    return new SqlException(SqlState.DUPLICATE_TABLE, message, null, BESIDE);
  }

  private void copy(Relation relation) {
    rights.requireOwner(relation);
    copied.add(relation.id());
  }

  /// Notes what was dropped or truncated of a relation and its partitions or heirs. False if
  /// nothing was.
  private boolean addLosses(Relation relation) {
    if (source.today().relation(relation.id()).isEmpty() && !isRetiredSequence(relation)) {
      copy(relation);
      return true;
    }
    if (!(relation instanceof TableDescriptor table)) {
      return false;
    }
    boolean any =
        !table.isPartitioned()
            && source
                .today()
                .table(table.id())
                .orElseThrow()
                .rewrites()
                .isTruncatedSince(table.rewrites());
    if (any) {
      rights.requireOwner(table);
      refills.put(table.id(), new Refill(table));
    }
    for (TableDescriptor partition : PartitionTree.children(past.catalog(), table)) {
      any |= addLosses(partition);
    }
    for (TableDescriptor child : InheritanceTree.children(past.catalog(), table)) {
      any |= addLosses(child);
    }
    return any;
  }

  /// RESTART IDENTITY gives a sequence a new id, and DROP COLUMN takes it along. Neither is a loss
  /// that RESTORE can undo.
  private boolean isRetiredSequence(Relation relation) {
    if (!(relation instanceof SequenceDescriptor sequence)
        || !(source.today().relation(sequence.ownerTableId()).orElse(null)
            instanceof TableDescriptor table)) {
      return false;
    }
    return table.findColumn(sequence.ownerColumnId()).filter(it -> it.state().isPublic()).isEmpty()
        || !source.today().ownedSequences(table.id(), sequence.ownerColumnId()).isEmpty();
  }

  /// Detaches the orphans, and lists the tables in the publications that listed them last.
  private CatalogSnapshot sourceCatalog() {
    CatalogSnapshot catalog = past.catalog();
    for (Orphan orphan : orphans) {
      catalog = orphan.detachedIn(catalog, source.today());
    }
    for (FormerChild child : formerChildren) {
      catalog = child.detachedIn(catalog);
    }
    for (DatabaseDescriptor database : past.catalog().databases()) {
      catalog =
          catalog.with(
              source
                  .today()
                  .database(database.id())
                  .map(it -> database.withPublications(it.publications()))
                  .orElse(database));
      for (TableDescriptor table : catalog.tables(database.id())) {
        catalog = catalog.with(past.withLastPublications(table));
      }
    }
    return catalog;
  }

  /// The rows return to their table, so the name in the statement may not show them.
  private List<String> movedSince(Refill refill) {
    TableDescriptor old = refill.old();
    TableDescriptor table = refill.present(source.today());
    String then = Selection.describe(old, source.then());
    String now = Selection.describe(table, source.today());
    List<String> remarks = new ArrayList<>();
    if (!now.equals(then)) {
      remarks.add("the rows of %s are in %s: it was renamed since".formatted(then, now));
    }
    long parentId = old.partitioning().parentId();
    if (parentId != 0 && parentId != table.partitioning().parentId()) {
      remarks.add("%s has its rows back, but was detached since".formatted(now));
    }
    return remarks;
  }

  /// Also refuses a table whose rows do not fit any more, before the job begins.
  private List<String> lostColumns(Refill refill) {
    TableDescriptor table = refill.present(source.today());
    var _ = refill.columns(table);
    return Each.map(
        refill.droppedColumns(table),
        it ->
            "the values of column \"%s\" of table \"%s\" are left out: it was dropped since"
                .formatted(it.name(), table.name()));
  }
}
