package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.RowType;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Decides which objects of a backup get new ids, and which map to existing objects of the same
/// name in this cluster. The latter are roles and, when tables are restored, their database,
/// schemas, types and routines. A cluster restore keeps the ids of the initial databases, since
/// sessions are connected to them.
public final class IdAssignment {
  private final Selection selection;
  private final CatalogSnapshot source;
  private final CatalogSnapshot target;
  private final NavigableMap<Long, Long> existing = new TreeMap<>();
  private final SortedSet<Long> renumbered = new TreeSet<>();

  private IdAssignment(Selection selection, CatalogSnapshot target) {
    this.selection = selection;
    this.source = selection.source();
    this.target = target;
  }

  /// Assigns provisional ids, with [IdMap#first] as low as possible. It is above every id of the
  /// backup, so that a dangling id in a restored row stays dangling, and above the ids of the
  /// restored indexes, which come from the same counter.
  ///
  /// @param highestId the highest id that the backup's cluster had allocated, if known
  /// @param sameCluster whether this cluster made the backup, so that roles still have their ids
  /// @throws SqlException 3D000 if the database for a table does not exist
  public static IdMap of(
      Selection selection, CatalogSnapshot target, long highestId, boolean sameCluster) {
    IdAssignment assignment = new IdAssignment(selection, target);
    if (!selection.request().isOfCluster()) {
      assignment.bindRoles(sameCluster);
    }
    assignment.collect();
    assignment.bindByName();
    assignment.bindById();
    assignment.existing.putAll(selection.request().live());
    SortedSet<Long> renumbered = assignment.renumbered;
    long highest = Math.max(highestId, SystemSchemas.FIRST_USER_OID);
    highest = Math.max(highest, renumbered.isEmpty() ? 0 : renumbered.getLast());
    for (TableDescriptor table : selection.storedTables()) {
      highest = Math.max(highest, table.nextIndexId());
    }
    // A provisional id must not be mistaken for that of an existing object.
    for (DescriptorChange change : target.changesSince(CatalogSnapshot.empty())) {
      highest = Math.max(highest, change.id());
    }
    return new IdMap(List.copyOf(renumbered), highest + 1, assignment.existing);
  }

  private void collect() {
    boolean withRoles = selection.request().isOfCluster();
    if (!withRoles) {
      for (String owner : StandInRoles.needed(selection, existing::containsKey, target)) {
        source.role(owner).filter(it -> !it.isBootstrap()).ifPresent(it -> renumbered.add(it.id()));
      }
    }
    Renumbering collector =
        new Renumbering(
            id -> {
              boolean derived = id != RowType.tableOf((int) id);
              if (id >= SystemSchemas.FIRST_USER_OID
                  && !derived
                  && (withRoles || source.role(id).isEmpty())) {
                renumbered.add(id);
              }
              return id;
            },
            _ -> null);
    for (Descriptor descriptor : selection.descriptors()) {
      var _ = collector.of(descriptor);
      if (!(descriptor instanceof RoleDescriptor)) {
        renumbered.add(descriptor.id());
      }
    }
  }

  /// Matches roles by id or name. A role of the same name does not match if it would give restored
  /// code a superuser's rights, or if it is another of the backup's roles that was renamed.
  private void bindRoles(boolean sameCluster) {
    for (RoleDescriptor role : source.allRoles()) {
      target
          .role(role.id())
          .filter(_ -> sameCluster)
          .or(() ->
              target
                  .role(role.name())
                  .filter(_ -> !selection.request().fromHistory())
                  .filter(it -> role.superuser() || !it.superuser())
                  .filter(it -> !sameCluster || source.role(it.id()).isEmpty()))
          .ifPresent(it -> existing.put(role.id(), it.id()));
    }
  }

  private void bindByName() {
    RestoreRequest request = selection.request();

    for (DatabaseDescriptor database : selection.chosen().databases()) {
      if (request.isOfTables()) {
        String name = Objects.requireNonNullElse(request.database(), database.name());
        bind(
            database,
            LiveObjects.database(database, request, target).orElseThrow(() -> noDatabase(name)));
      } else if (request.isOfCluster()) {
        target.database(database.name()).ifPresent(it -> bind(database, it));
      }
    }
  }

  /// Tables that come back from the history use the very objects that they used, whatever those are
  /// called now.
  private void bindById() {
    if (!selection.request().fromHistory() || !selection.request().isOfTables()) {
      return;
    }
    for (SchemaDescriptor schema : source.schemas()) {
      if (isStillThere(schema.databaseId()) && target.schema(schema.id()).isPresent()) {
        existing.put(schema.id(), schema.id());
      }
    }
    for (Relation relation : source.relations()) {
      Relation present = target.relation(relation.id()).orElse(null);
      if (present != null && isStillThere(relation.databaseId())) {
        if (relation instanceof RoutineDescriptor) {
          existing.put(relation.id(), relation.id());
        } else {
          bind(relation, present);
        }
      }
    }
  }

  private boolean isStillThere(long databaseId) {
    return Objects.equals(existing.get(databaseId), databaseId);
  }

  private void bind(DatabaseDescriptor database, DatabaseDescriptor present) {
    existing.put(database.id(), present.id());
    for (SchemaDescriptor schema : source.schemas(database.id())) {
      SchemaDescriptor there = target.schema(present.id(), schema.name()).orElse(null);
      if (there != null && !CatalogNames.isTemporary(schema.name())) {
        existing.put(schema.id(), there.id());
        for (Relation relation : source.relationsIn(schema.id())) {
          target
              .relation(present.id(), schema.name(), relation.name())
              .ifPresent(it -> bind(relation, it));
        }
        for (RoutineDescriptor routine : source.routinesIn(schema.id())) {
          target.routines(present.id(), schema.name(), routine.name()).stream()
              .filter(it -> it.signature().equals(routine.signature()))
              .findFirst()
              .ifPresent(it -> existing.put(routine.id(), it.id()));
        }
      }
    }
  }

  /// Relations that are not restored matter only for the values of `regclass` columns.
  private void bind(Relation relation, Relation present) {
    // A dropped column may have a type that is not restored, and stored rows depend on that type's
    // width.
    boolean unused = !renumbered.contains(relation.id());
    if (relation instanceof TypeDescriptor type && present instanceof TypeDescriptor there) {
      if (unused || selection.chosen().relation(type.id()).isPresent()) {
        existing.put(type.id(), there.id());
        existing.put((long) type.arrayOid(), (long) there.arrayOid());
      }
    } else if (unused) {
      existing.put(relation.id(), present.id());
    }
  }

  private static SqlException noDatabase(String name) {
    return new SqlException(
        SqlState.INVALID_CATALOG_NAME,
        "database \"" + name + "\" does not exist",
        null,
        "Create it, or name another one WITH into_db.");
  }
}
