package io.massifdb.backup.restore;

import io.massifdb.backup.manifest.BackupScope;
import io.massifdb.backup.restore.catalog.EntryRewriter;
import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.LiveObjects;
import io.massifdb.backup.restore.catalog.PastCatalog;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.RestoreRequest;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.cluster.job.JobKind;
import io.massifdb.cluster.job.JobProgress;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.partition.PartitionUpkeep;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlfrontend.tree.JobStatement;
import java.util.ArrayList;
import java.util.Collections;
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
  private final List<TableDescriptor> orphans = new ArrayList<>();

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
    IdMap ids = source.ids(selection);
    Publishing publishing = new Publishing(job.services(), selection, ids);
    Restoration restoration = publishing.addedTo(source.today());
    List<Refill> truncated = List.copyOf(refills.values());
    rights.requireFor(restoration.catalog(), truncated);
    List<String> remarks = new ArrayList<>(restoration.remarks());
    remarks.addAll(past.remarks(selection));
    remarks.addAll(EntryRewriter.remarks(selection));
    remarks.addAll(lostDependents(selection));
    truncated.forEach(it -> remarks.addAll(lostColumns(it)));
    truncated.forEach(it -> remarks.addAll(movedSince(it)));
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
                    loaded -> {
                      RestoredSequences sequences =
                          source.sequences(restoration.catalog(), cancelled);
                      sequences.advanceLive(selection, ids, rights::mayMove);
                      session.run(
                          run,
                          publishing,
                          truncated,
                          () -> {
                            long rows = loaded.rows();
                            for (Refill refill : truncated) {
                              refill.advanceSequences(source, sequences, rights::mayMove);
                              rows += refill.run(source, job.transaction(), cancelled);
                            }
                            orphans.forEach(it -> attach(it, ids));
                            run.report(new JobProgress(1, rows, loaded.bytes()));
                          });
                    }));
    remarks.forEach(warn);
    session.remarks().forEach(warn);
    return id;
  }

  private void sortOut(RestoreRequest asked) {
    CatalogSnapshot catalog = past.catalog();
    boolean inPlace = asked.table() == null && asked.database() == null;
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
          .ifPresent(orphans::add);
    }
  }

  private static SqlException intact(String message) {
    return new SqlException(SqlState.DUPLICATE_TABLE, message, null, BESIDE);
  }

  private void copy(Relation relation) {
    rights.requireOwner(relation);
    copied.add(relation.id());
  }

  /// Notes what was dropped or truncated of a relation and its partitions. False if nothing was.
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

  /// Detaches the orphans, whose parents give them their triggers again, and lists the tables in
  /// the publications that listed them last.
  private CatalogSnapshot sourceCatalog() {
    CatalogSnapshot catalog = past.catalog();
    for (TableDescriptor orphan : orphans) {
      TableDescriptor parent = catalog.table(orphan.partitioning().parentId()).orElseThrow();
      catalog = PartitionUpkeep.unlinked(orphan, catalog);
      for (TableDescriptor table : PartitionTree.subtree(catalog, orphan)) {
        catalog =
            catalog.with(
                table
                    .withTriggers(
                        table
                            .triggers()
                            .without(it -> PartitionTree.original(parent, it).isPresent()))
                    .withPartitioning(
                        table.id() == orphan.id()
                            ? table.partitioning().withParent(0)
                            : table.partitioning()));
      }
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

  private void attach(TableDescriptor orphan, IdMap ids) {
    JobTransaction transaction = job.transaction();
    CatalogSnapshot catalog = transaction.context().catalog();
    TableDescriptor old = past.catalog().table(orphan.partitioning().parentId()).orElseThrow();
    TableDescriptor parent =
        catalog
            .table(old.id())
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_TABLE,
                    "table \"" + old.name() + "\" was dropped during the restore"));
    List<SqlType> types = PartitionScheme.of(parent).types();
    String bound =
        switch (old.partitioning().boundOf(orphan.id())) {
          case PartitionBound.Default _ -> "DEFAULT";
          case PartitionBound.In in ->
              "FOR VALUES IN "
                  + values(in.values(), Collections.nCopies(in.values().size(), types.getFirst()));
          case PartitionBound.Range range ->
              "FOR VALUES FROM " + values(range.from(), types) + " TO " + values(range.to(), types);
          case PartitionBound.Hash hash ->
              "FOR VALUES WITH (MODULUS "
                  + hash.modulus()
                  + ", REMAINDER "
                  + hash.remainder()
                  + ")";
        };
    try {
      Refill.requireSameColumns(old, parent);
      transaction.define(
          "ALTER TABLE %s ATTACH PARTITION %s %s"
              .formatted(
                  Names.qualified(parent, catalog),
                  Names.qualified(catalog.table(ids.id(orphan.id())).orElseThrow(), catalog),
                  bound));
    } catch (SqlException e) {
      throw JobErrors.isTransient(e)
          ? e
          : e.withHint(
              "Restore partition \""
                  + orphan.name()
                  + "\" as a table of its own WITH new_table_name.");
    }
  }

  private String values(List<PartitionBound.Value> values, List<SqlType> types) {
    List<String> texts = new ArrayList<>();
    for (PartitionBound.Value value : values) {
      SqlType type = types.get(texts.size());
      Object datum = value.datum(type);
      if (datum != null) {
        texts.add(Quoting.literal(TextFormat.format(datum, type, EvaluationContext.NONE)));
      } else {
        texts.add(value.limit() == PartitionBound.Limit.VALUE ? "NULL" : value.limit().name());
      }
    }
    return "(" + String.join(", ", texts) + ")";
  }

  /// Names the views and routines that DROP ... CASCADE took with the restored tables.
  private List<String> lostDependents(Selection selection) {
    CatalogSnapshot catalog = selection.source();
    SortedSet<String> remarks = new TreeSet<>();
    for (Relation restored : selection.chosen().relations()) {
      if (source.today().relation(restored.id()).isEmpty()) {
        for (Relation user : catalog.dependentRelations(restored.id())) {
          if (selection.chosen().relation(user.id()).isEmpty()
              && !catalog.schema(user.schemaId()).orElseThrow().isTemporary()) {
            remarks.add(
                (source.today().relation(user.id()).isEmpty()
                        ? "%s used %s, and is not restored"
                        : "%s has lost the definitions that used %s")
                    .formatted(
                        Selection.describe(user, catalog), Selection.describe(restored, catalog)));
          }
        }
      }
    }
    return List.copyOf(remarks);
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
