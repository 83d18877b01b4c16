package io.massifdb.ddl.store;

import io.massifdb.catalog.CatalogReads;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.definition.TypeUses;
import io.massifdb.sqllocks.lease.StaleCatalogException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The uncommitted DDL of one transaction: its changes on top of a committed catalog, the *base*,
/// and what it has read. It can be rebased on a newer catalog unless a commit in between
///
/// - changed an object that the draft read or wrote,
/// - took or freed a name that the draft looked up or took, or
/// - read a relation that the draft changes, or a database, schema or role that it drops or
///   renames.
///
/// If locks protect the draft's reads, other transactions can change those objects only in harmless
/// ways. The draft is then checked only for conflicts with commits that take no locks, such as that
/// of a restore.
///
/// Confined to the session's thread.
public final class CatalogDraft {
  private final CommittedReads committedReads;
  private final CatalogReads reads = new CatalogReads();

  /// The committed objects, by id, whose change required knowing all their dependents.
  private final Map<Long, Descriptor> dependedOn = new HashMap<>();

  private CatalogSnapshot base;
  private boolean guardedByLocks;
  private boolean serializable;

  /// Returns null while nothing is changed.
  private @Nullable CatalogSnapshot changed;

  /// Cached, because sessions key their caches by the identity of a snapshot.
  private @Nullable CatalogSnapshot recording;

  /// The draft's changes at a savepoint.
  public record Mark(CatalogSnapshot base, CatalogSnapshot changed) {}

  CatalogDraft(CatalogSnapshot base, CommittedReads committedReads) {
    this.base = base;
    this.committedReads = committedReads;
  }

  public CatalogSnapshot base() {
    return base;
  }

  public boolean hasChanges() {
    return changed != null;
  }

  /// Returns the base with the draft's changes.
  public CatalogSnapshot catalog() {
    return changed == null ? base : changed;
  }

  /// Like [#catalog], but records the lookups of a DDL statement for validation.
  public CatalogSnapshot recording() {
    if (recording == null) {
      recording = catalog().recording(reads);
    }
    return recording;
  }

  /// Sets whether every statement of the draft ran on the newest catalog while holding its locks.
  public void setGuardedByLocks(boolean guarded) {
    guardedByLocks = guarded;
  }

  /// No lock protects a name that was found to be free, so SERIALIZABLE always validates such
  /// lookups.
  public void setSerializable(boolean validatesNames) {
    serializable = validatesNames;
  }

  public CatalogReads reads() {
    return reads;
  }

  Set<Long> objectsRead() {
    return reads.objects();
  }

  void change(CatalogSnapshot after) {
    for (DescriptorChange change : after.changesSince(catalog())) {
      reads.addWrite(change);
      Descriptor old = change.before();
      Descriptor now = change.after();
      boolean concernsDependents =
          old != null
              && (old instanceof Relation
                  ? base.relation(old.id()).isPresent()
                  : now == null || !now.name().equals(old.name()));
      if (old != null && concernsDependents) {
        dependedOn.putIfAbsent(old.id(), old);
      }
    }
    set(after);
  }

  private void set(@Nullable CatalogSnapshot catalog) {
    // The version differs from the base's, so that no plan of the base is mistaken for current.
    changed = catalog == null ? null : catalog.withVersion(base.version() + 1);
    recording = null;
  }

  /// Returns null while nothing is changed.
  public @Nullable Mark mark() {
    return changed == null ? null : new Mark(base, changed);
  }

  /// Undoes the changes since the mark. Their reads are still validated.
  public void rollBackTo(@Nullable Mark mark) {
    set(mark == null ? null : applied(base.changesSince(mark.base()), mark.changed()));
  }

  /// Returns the conflict that prevents a rebase on the newer catalog, if there is one.
  public Optional<StaleCatalogException> conflictWith(CatalogSnapshot newer) {
    if (newer.version() == base.version()) {
      return Optional.empty();
    }
    if (!guardedByLocks) {
      return conflictWith(newer, reads::areInvalidatedBy, _ -> true);
    }
    CatalogReads writes = new CatalogReads();
    Map<Long, DescriptorChange> own = new HashMap<>();
    for (DescriptorChange change : catalog().changesSince(base)) {
      writes.addWrite(change);
      own.put(change.id(), change);
    }
    return conflictWith(
        newer,
        change ->
            own.containsKey(change.id())
                || writes.areBrokenBy(change)
                || (serializable && reads.concernsName(change)),
        id -> breaksDependents(own.get(id)));
  }

  private static boolean breaksDependents(@Nullable DescriptorChange change) {
    return change != null
        && (change.after() == null
            || (change.before() instanceof TableDescriptor old
                && change.after() instanceof TableDescriptor table
                && !TypeUses.areAlike(old.visibleColumns(), table.visibleColumns())));
  }

  private Optional<StaleCatalogException> conflictWith(
      CatalogSnapshot newer,
      Predicate<DescriptorChange> invalidates,
      LongPredicate needsDependents) {
    // The version decides what a definition means, and its change has checked all definitions.
    if (newer.postgresVersion() != base.postgresVersion()
        || (catalog().postgresVersion() != base.postgresVersion()
            && newer.version() != base.version())) {
      return Optional.of(
          new StaleCatalogException(
              "the cluster's version of PostgreSQL was changed beside other DDL",
              ClusterDescriptor.ID));
    }
    for (DescriptorChange change : newer.changesSince(base)) {
      if (invalidates.test(change)) {
        String verb =
            change.before() == null ? "created" : change.after() == null ? "dropped" : "changed";
        return Optional.of(conflict(change.descriptor(), "was " + verb + " by"));
      }
    }
    return dependedOn.values().stream()
        .filter(object -> needsDependents.test(object.id()))
        .filter(object -> committedReads.mayHaveReadAfter(object.id(), base.version()))
        .findFirst()
        .map(object -> conflict(object, "was used by DDL of"));
  }

  private static StaleCatalogException conflict(Descriptor object, String what) {
    String kind =
        switch (object) {
          case Relation relation -> relation.kindName();
          case DatabaseDescriptor _ -> "database";
          case SchemaDescriptor _ -> "schema";
          case RoleDescriptor _ -> "role";
          case ClusterDescriptor _ -> "zone configuration";
        };
    return new StaleCatalogException(
        "%s \"%s\" %s a concurrent transaction".formatted(kind, object.name(), what), object.id());
  }

  /// The caller must have checked [#conflictWith] first.
  public void rebase(CatalogSnapshot newer) {
    CatalogSnapshot rebased = changed == null ? null : applied(newer.changesSince(base), changed);
    base = newer;
    set(rebased);
  }

  /// Applies the draft's changes to a newer catalog. The result shares its structure with that
  /// catalog, as a commit requires.
  CatalogSnapshot appliedTo(CatalogSnapshot newer) {
    return applied(catalog().changesSince(base), newer);
  }

  private static CatalogSnapshot applied(List<DescriptorChange> changes, CatalogSnapshot to) {
    CatalogSnapshot catalog = to;
    for (DescriptorChange change : changes) {
      catalog = catalog.with(change);
    }
    return catalog;
  }
}
