package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.expression.collect.Each;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Brings subscribers in line with the rows of restored tables. They were never told that a table
/// was dropped, so its restored rows are sent after a truncation. The protocol cannot truncate a
/// partition that is sent under the name of an ancestor, so subscribers keep the rows that they
/// have of it, unless they were told to empty the ancestor.
record RestoredPublications(Selection selection, IdMap ids) {
  /// Puts dropped tables back into the publications that listed them, and adds a remark wherever a
  /// subscriber will not end with the restored rows.
  Restoration applyTo(Restoration restoration) {
    CatalogSnapshot catalog = restoration.catalog();
    List<String> remarks = new ArrayList<>(restoration.remarks());
    for (TableDescriptor old : tables()) {
      for (TableReplication.Membership membership : old.properties().replication().memberships()) {
        catalog = listed(old, membership, catalog, remarks);
      }
    }
    for (TableDescriptor old : tables()) {
      for (PublishedTable published : PublishedTable.of(restored(old, catalog), catalog)) {
        if (!old.isPartitioned() && !truncates(published)) {
          remarks.add(noTruncation(published));
        }
      }
    }
    return new Restoration(catalog, remarks);
  }

  private CatalogSnapshot listed(
      TableDescriptor old,
      TableReplication.Membership membership,
      CatalogSnapshot catalog,
      List<String> remarks) {
    TableDescriptor table = restored(old, catalog);
    Publication present =
        PublishedTable.publications(old.databaseId(), selection.source()).stream()
            .filter(it -> it.id() == membership.publicationId())
            .findFirst()
            .flatMap(it -> PublishedTable.find(it.name(), table.databaseId(), catalog))
            .orElse(null);
    if (present == null) {
      return catalog;
    }
    // Another publication of the same name may have other readers.
    if (present.id() != membership.publicationId()
        || selection.request().table() != null
        || catalog.table(old.id()).isPresent()) {
      remarks.add(
          "publication \"%s\" does not list the restored table \"%s\""
              .formatted(present.name(), table.name()));
      return catalog;
    }
    TableReplication replication =
        table
            .properties()
            .replication()
            .with(
                new TableReplication.Membership(
                    ids.id(membership.id()),
                    present.id(),
                    membership.columnIds(),
                    membership.filterSql()));
    return catalog.with(table.withProperties(table.properties().withReplication(replication)));
  }

  private static boolean truncates(PublishedTable published) {
    return published.publication().actions().contains(Publication.Action.TRUNCATE);
  }

  private static String noTruncation(PublishedTable published) {
    return "publication \"%s\" sends no truncation before the rows of table \"%s\": empty it on the subscribers"
        .formatted(published.publication().name(), published.table().name());
  }

  /// Returns the warnings about truncated tables that get their rows back.
  List<String> remarksOnRefills(CatalogSnapshot catalog, Collection<Long> refilled) {
    List<String> remarks = new ArrayList<>();
    for (long id : refilled) {
      TableDescriptor table = catalog.table(id).orElseThrow();
      List<Long> withheld = ancestorsThatKeptRows(table, catalog, Set.of());
      for (PublishedTable published : PublishedTable.of(table, catalog)) {
        if (!published.publication().actions().contains(Publication.Action.INSERT)) {
          continue;
        }
        if (withheld.contains(published.sentAs().id())) {
          remarks.add(
              "publication \"%s\" sent no truncation of partition \"%s\", and does not send its restored rows"
                  .formatted(published.publication().name(), table.name()));
        } else if (!truncates(published)) {
          remarks.add(noTruncation(published));
        }
      }
    }
    return remarks;
  }

  /// Tells streams, in the transaction that commits this catalog, which tables to truncate and
  /// which rows to leave out.
  ///
  /// @param refilled the ids of the truncated tables that get their rows back
  void record(CatalogSnapshot catalog, Collection<Long> refilled, Transaction writer) {
    // Step 0 precedes the steps of the session, which hold the rows of the refilled tables.
    JournalStep step =
        new JournalStep((key, value) -> writer.writes().put(key, value, null), writer.id(), 0);
    Set<Long> created = new TreeSet<>(Each.map(tables(), it -> ids.id(it.id())));
    for (long id : Stream.concat(created.stream(), refilled.stream()).toList()) {
      TableDescriptor table = catalog.table(id).orElseThrow();
      if (!PublishedTable.of(table, catalog).isEmpty()) {
        JournalEntry entry =
            created.contains(id)
                ? JournalEntry.of(JournalEntry.Kind.RESTORE, List.of(table))
                : JournalEntry.of(JournalEntry.Kind.ROWS, List.of());
        step.write(
            table.storageId(),
            entry.withholdingFrom(ancestorsThatKeptRows(table, catalog, created)));
      }
    }
  }

  /// Returns the ancestors that subscribers were not told to empty since the restored moment.
  private List<Long> ancestorsThatKeptRows(
      TableDescriptor table, CatalogSnapshot catalog, Set<Long> created) {
    return PartitionTree.ancestors(catalog, table).stream()
        .filter(it -> !created.contains(it.id()))
        .filter(it ->
            selection
                .source()
                .table(it.id())
                .filter(old -> it.rewrites().isTruncatedSince(old.rewrites()))
                .isEmpty())
        .map(TableDescriptor::id)
        .toList();
  }

  /// A database that is restored whole has no slots yet.
  private List<TableDescriptor> tables() {
    return selection.request().isOfTables() ? selection.storedTables() : List.of();
  }

  private TableDescriptor restored(TableDescriptor old, CatalogSnapshot catalog) {
    return catalog.table(ids.id(old.id())).orElseThrow();
  }
}
