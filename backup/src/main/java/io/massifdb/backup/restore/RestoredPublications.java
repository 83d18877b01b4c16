package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.backup.restore.catalog.Restoration;
import io.massifdb.backup.restore.catalog.Selection;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Publication;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.execution.journal.JournalEntry;
import io.massifdb.execution.journal.JournalStep;
import io.massifdb.txnlayer.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Brings subscribers in line with the rows of restored tables. They were never told that a table
/// was dropped, so its restored rows are sent after a truncation.
///
/// @param journals whether the cluster's format has the journal that carries the truncation
record RestoredPublications(Selection selection, IdMap ids, boolean journals) {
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
        Set<Publication.Action> actions = published.publication().actions();
        if (!old.isPartitioned() && !(journals && actions.contains(Publication.Action.TRUNCATE))) {
          remarks.add(
              "publication \"%s\" sends no truncation before the rows of table \"%s\": empty it on the subscribers"
                  .formatted(published.publication().name(), old.name()));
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
    if (!journals
        || present.id() != membership.publicationId()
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

  /// Writes the truncation in the transaction that commits this catalog.
  void record(CatalogSnapshot catalog, Transaction writer) {
    JournalStep step =
        new JournalStep((key, value) -> writer.put(key, value, null), writer.id(), 1);
    for (TableDescriptor old : tables()) {
      TableDescriptor table = restored(old, catalog);
      if (journals && !PublishedTable.of(table, catalog).isEmpty()) {
        step.write(table.id(), JournalEntry.of(JournalEntry.Kind.RESTORE, List.of(table)));
      }
    }
  }

  /// A database that is restored whole has no slots yet.
  private List<TableDescriptor> tables() {
    return selection.request().isOfTables() ? selection.storedTables() : List.of();
  }

  private TableDescriptor restored(TableDescriptor old, CatalogSnapshot catalog) {
    return catalog.table(ids.id(old.id())).orElseThrow();
  }
}
