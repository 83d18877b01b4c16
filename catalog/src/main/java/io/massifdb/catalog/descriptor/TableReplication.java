package io.massifdb.catalog.descriptor;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// How a table takes part in change streams.
///
/// @param indexName of [Identity#INDEX]; empty for the others, and once that index is dropped
public record TableReplication(Identity identity, String indexName, List<Membership> memberships) {
  public static final TableReplication NONE = new TableReplication(Identity.DEFAULT, "", List.of());

  /// REPLICA IDENTITY: by which columns a consumer finds the row that changed.
  public enum Identity {
    DEFAULT,
    NOTHING,
    FULL,
    INDEX;

    /// `pg_class.relreplident`.
    public char letter() {
      return Character.toLowerCase(name().charAt(0));
    }
  }

  /// A publication lists the table.
  ///
  /// @param id its oid in `pg_publication_rel`
  /// @param columnIds the column list; empty for all columns
  /// @param filterSql the row filter as a stored text that refers to nothing but own columns
  public record Membership(
      long id, long publicationId, List<Integer> columnIds, @Nullable String filterSql) {
    public Membership {
      columnIds = List.copyOf(columnIds);
    }
  }

  public TableReplication {
    memberships = List.copyOf(memberships);
  }

  public Optional<Membership> membership(long publicationId) {
    return memberships.stream().filter(it -> it.publicationId() == publicationId).findFirst();
  }

  public TableReplication withIdentity(Identity newIdentity, String newIndexName) {
    return new TableReplication(newIdentity, newIndexName, memberships);
  }

  /// Replaces any membership in the same publication.
  public TableReplication with(Membership membership) {
    List<Membership> all = new ArrayList<>(without(membership.publicationId()).memberships);
    all.add(membership);
    all.sort(Comparator.comparingLong(Membership::publicationId));
    return new TableReplication(identity, indexName, all);
  }

  public TableReplication without(long publicationId) {
    return new TableReplication(
        identity,
        indexName,
        memberships.stream().filter(it -> it.publicationId() != publicationId).toList());
  }
}
