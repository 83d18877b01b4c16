package io.massifdb.catalog.privilege;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.codec.DescriptorTextCodec;
import io.massifdb.catalog.descriptor.ClusterDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.PredefinedRole;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.SpanningTable;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/// Applies current privileges to the objects that a historical read sees.
///
/// Nobody can revoke a privilege on a dropped object, or narrow the former definition of a view or
/// a routine. So only its last owner may access such an object.
///
/// A privilege does not reach back to values that were erased before it was granted. Former rows
/// are for the table's owner and for `pg_read_history`. Other roles get only the recent past, and
/// of that only what they could read at the time.
///
/// @param reader the current rights of the role that chose the time. A view or a SECURITY DEFINER
///   routine does not replace them, because its owner has not chosen to read the past
public record PastRead(Rights reader, Source source) {

  /// Reads the catalog's history.
  public interface Source {
    /// The catalog that the transaction sees.
    CatalogSnapshot then();

    /// Whether the time was at most a follower read's few seconds old when it was chosen.
    boolean isRecent();

    /// A catalog that holds the last version of a relation which was dropped since.
    CatalogSnapshot beforeDropOf(Relation relation);

    /// Returns a policy's condition as the transaction's catalog spells it, if it can.
    ///
    /// @param holder the later catalog that has the policy
    Optional<String> translated(Definition condition, CatalogSnapshot holder);

    /// Whether a condition of that catalog may ask for the name of its user.
    boolean maySeeUser(Definition condition, CatalogSnapshot holder);
  }

  private boolean hasCatalogChanged() {
    return reader.catalog().version() > source.then().version();
  }

  Relation newest(Relation relation) {
    return hasCatalogChanged()
        ? reader.catalog().relation(relation.id()).orElseGet(() -> dropped(relation))
        : relation;
  }

  Optional<String> translated(Definition condition) {
    if (!hasCatalogChanged()) {
      return Optional.of(condition.text());
    }
    boolean exists = reader.catalog().relation(condition.owner().id()).isPresent();
    CatalogSnapshot holder = exists ? reader.catalog() : lastHolder(condition.owner());
    // The old rows that have the reader's name are those of the role that had it then.
    boolean hasTakenName =
        source.then().role(reader.user()).filter(it -> it.id() != reader.id()).isPresent();
    return hasTakenName && source.maySeeUser(condition, holder)
        ? Optional.empty()
        : source.translated(condition, holder);
  }

  private CatalogSnapshot lastHolder(Relation dropped) {
    return reader.isUnrestricted() ? source.then() : source.beforeDropOf(dropped);
  }

  private Relation dropped(Relation relation) {
    CatalogSnapshot last = lastHolder(relation);
    Relation found = last.relation(relation.id()).orElse(relation);
    // Another role may have taken the name since.
    return found.ownedBy(found.owner().byId(last));
  }

  /// Whether the relation's definition is unchanged, or else the reader owns it.
  boolean isOpen(Relation relation) {
    if (reader.isUnrestricted() || !hasCatalogChanged()) {
      return true;
    }
    Relation then = source.then().relation(relation.id()).orElse(relation);
    return reader
            .catalog()
            .relation(relation.id())
            .filter(it -> isSame(then, it) && arePartitionsOpen(then))
            .isPresent()
        || reader.owns(newest(relation).owner());
  }

  private static boolean isSame(Relation then, Relation now) {
    if (then instanceof RoutineDescriptor old && now instanceof RoutineDescriptor routine) {
      return old.body().source().equals(routine.body().source())
          && Objects.equals(old.body().aggregate(), routine.body().aggregate())
          && old.options().securityDefiner() == routine.options().securityDefiner()
          && old.options().settings().equals(routine.options().settings());
    }
    return !(then instanceof TableDescriptor old && now instanceof TableDescriptor view)
        || Objects.equals(old.viewSql(), view.viewSql());
  }

  /// A privilege that was granted after a column was dropped does not extend to that column.
  boolean isOpen(TableDescriptor table, int columnId) {
    TableDescriptor now = (TableDescriptor) newest(table);
    if (reader.owns(now.owner())
        || now.findColumn(columnId).filter(it -> it.state().isPublic()).isPresent()) {
      return true;
    }
    return readerThen()
        .mayOnColumn("select", source.then().table(table.id()).orElse(table), columnId);
  }

  /// A privilege on a table does not extend to a partition or an heir that has left it. A dropped
  /// one counts as deleted rows for a role that could read them then.
  private boolean arePartitionsOpen(Relation relation) {
    if (!(relation instanceof TableDescriptor table) || table.isView()) {
      return true;
    }
    TableDescriptor then = source.then().table(table.id()).orElse(table);
    if (!table.isPartitioned() && !then.inheritance().hasChildren()) {
      return true;
    }
    CatalogSnapshot today = reader.catalog();
    Set<Long> stillBelow = new HashSet<>();
    today
        .table(table.id())
        .ifPresent(it ->
            PartitionTree.withDescendants(today, it).forEach(below -> stillBelow.add(below.id())));
    for (TableDescriptor leaf :
        PartitionTree.leaves(source.then(), SpanningTable.of(source.then(), then))) {
      TableDescriptor now = today.table(leaf.id()).orElse(null);
      boolean open =
          now == null
              ? readerThen().may("select", table) || reader.owns(newest(leaf).owner())
              : stillBelow.contains(now.id())
                  || (reader.may("select", now) && !reader.isSubjectToPolicies(now));
      if (!open) {
        return false;
      }
    }
    return true;
  }

  /// Whether the reader may see any former state of the relation that today's privileges cover.
  boolean isHistoryOpen(Relation relation) {
    return reader.has(PredefinedRole.READ_HISTORY)
        || reader.in(relation.databaseId()).owns(newest(relation).owner());
  }

  /// Whether the past of a table or view shows the reader nothing that it must not see.
  ///
  /// @param user the role whose privilege is used: the reader, or the owner of a view or routine
  /// @param held asks for that privilege under the rights and the table of that time
  boolean shows(TableDescriptor table, Rights user, BiPredicate<Rights, TableDescriptor> held) {
    if (isHistoryOpen(table)) {
      return true;
    }
    // A view has no rows, and the tables that it reads are asked in their turn.
    if (!table.isView() && !source.isRecent()) {
      return false;
    }
    if (!hasCatalogChanged()) {
      return true;
    }
    TableDescriptor old = source.then().table(table.id()).orElse(table);
    Rights then = user.under(source.then());
    if (!held.test(then, old) || hasGainedWayTo(old, user, then)) {
      return false;
    }
    if (!old.isView() && !then.isSubjectToPolicies(old)) {
      return true;
    }
    // Today's rules choose the rows, so they must be those of that time.
    TableDescriptor now = (TableDescriptor) newest(table);
    return old.properties().security().equals(now.properties().security())
        && hasSameOwner(old)
        && (old.isView() || user.isSubjectToPolicies(table))
        && !hasGainedRoles(user, then)
        && !hasGainedRoles(reader, readerThen());
  }

  /// Whether the routine lends the reader no rights that it did not lend at that time.
  boolean lendsAsThen(RoutineDescriptor routine, Rights user) {
    if (!routine.options().securityDefiner() || !hasCatalogChanged() || isHistoryOpen(routine)) {
      return true;
    }
    RoutineDescriptor old = source.then().routine(routine.id()).orElse(routine);
    Rights then = user.under(source.then());
    return then.may("execute", old) && !hasGainedWayTo(old, user, then) && hasSameOwner(old);
  }

  /// Whether the reader may see every text that the object had at that time.
  boolean showsTextsOf(Descriptor object) {
    if (!hasCatalogChanged() || reader.has(PredefinedRole.READ_HISTORY)) {
      return true;
    }
    boolean owns =
        switch (object) {
          case Relation it -> isHistoryOpen(it);
          case SchemaDescriptor it ->
              today(it).orElse(null) instanceof SchemaDescriptor now
                  && reader.owns(reader.owner(now));
          case DatabaseDescriptor it ->
              today(it).orElse(null) instanceof DatabaseDescriptor now && reader.owns(now.owner());
          case RoleDescriptor it -> reader.id() == it.id();
          case ClusterDescriptor _ -> false;
        };
    return owns || (source.isRecent() && source.then().role(reader.id()).isPresent());
  }

  /// Every role can read the texts of today's catalog, but one that is gone may have held a secret.
  boolean showsText(Descriptor object, String text) {
    return today(object)
            .filter(it -> it.equals(object) || DescriptorTextCodec.holds(it, text))
            .isPresent()
        || showsTextsOf(object);
  }

  private Optional<? extends Descriptor> today(Descriptor object) {
    CatalogSnapshot today = reader.catalog();
    return switch (object) {
      case Relation it -> today.relation(it.id());
      case SchemaDescriptor it -> today.schema(it.id());
      case DatabaseDescriptor it -> today.database(it.id());
      case RoleDescriptor it -> today.role(it.id());
      case ClusterDescriptor _ -> Optional.empty();
    };
  }

  /// A role that did not exist had no use of the privileges of PUBLIC either.
  private boolean hasGainedWayTo(Relation old, Rights user, Rights then) {
    SchemaDescriptor schema = source.then().schema(old.schemaId()).orElseThrow();
    return source.then().role(reader.id()).isEmpty()
        || (user.mayUse(schema) && !then.mayUse(schema));
  }

  private boolean hasSameOwner(Relation old) {
    return old.owner().byId(source.then()).equals(newest(old).owner().byId(reader.catalog()));
  }

  private static boolean hasGainedRoles(Rights now, Rights then) {
    return !then.roleIds().containsAll(now.roleIds())
        || now.roles(Reach.MEMBER).anyMatch(it -> !then.isMember(it));
  }

  private Rights readerThen() {
    return reader.under(source.then());
  }
}
