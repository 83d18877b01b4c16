package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.codec.DescriptorCodec;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.name.CatalogRoutines;
import io.massifdb.ddl.definition.EarlierBehaviour;
import io.massifdb.ddl.definition.StoredResults;
import io.massifdb.ddl.definition.VersionMisfits;
import io.massifdb.ddl.type.CastUses;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.EnumType;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/// A catalog with the restored objects added. RESTORE computes it twice: at its start, to fail
/// early, and again in the transaction that publishes it, because other DDL may run meanwhile.
///
/// @param remarks the differences from the backup, for the user
public record Restoration(CatalogSnapshot catalog, List<String> remarks) {

  /// Looks names up in `target`. If that is a draft which records its reads, the restore conflicts
  /// with DDL that takes those names or drops what the restored objects rely on.
  ///
  /// @throws SqlException if a name is in use, or an existing object that replaces one of the
  ///   backup is gone or differs
  public static Restoration of(Selection selection, IdMap ids, CatalogSnapshot target) {
    Restoration restoration =
        RestoredGroups.applied(withOldGroups(selection, ids, target), selection, ids, target);
    List<Relation> added =
        restoration.catalog().changesSince(target).stream()
            .filter(it -> it.before() == null && it.after() instanceof Relation)
            .map(it -> (Relation) it.descriptor())
            .toList();
    String hint = "Restore into a cluster whose sql.postgresql_version is that of the backup.";
    CatalogSnapshot settled = VersionMisfits.settled(added, restoration.catalog(), hint);
    if (selection.request().isOfTables()) {
      CastUses.requireNoEffectOn(added, settled);
    }
    List<String> remarks = new ArrayList<>(restoration.remarks());
    if (selection.source().postgresVersion() != settled.postgresVersion()) {
      remarks.addAll(StoredResults.check(added, settled, hint));
    }
    remarks.addAll(
        EarlierBehaviour.ofRestored(added, settled, selection.source().postgresVersion()));
    return RestoredTtls.ofAdded(new Restoration(settled, remarks), target);
  }

  static Restoration withOldGroups(Selection selection, IdMap ids, CatalogSnapshot target) {
    Renumbering renumbering =
        new Renumbering(
            ids::id,
            oid ->
                ids.exists(oid)
                        && target.relation(ids.id(oid)).orElse(null) instanceof TypeDescriptor type
                    ? type.type()
                    : null);
    List<String> remarks = new ArrayList<>(selection.remarks());
    remarks.addAll(RestoredCollations.remarks(selection));
    RestoredBounds bounds = new RestoredBounds(selection);
    remarks.addAll(bounds.remarks());
    if (selection.request().isOfCluster()) {
      CatalogSnapshot cluster = ClusterRestoration.of(selection, ids, renumbering, target);
      remarks.addAll(ClusterRestoration.remarks(selection, target));
      return new Restoration(bounds.renumbered(cluster, ids, renumbering), remarks);
    }
    KnownRoles roles = new KnownRoles(selection, ids, target);
    CatalogSnapshot catalog = roles.addStandIns();
    LiveObjects live = new LiveObjects(selection, ids, target);
    live.requireUsable(roles);
    NewNames names = new NewNames(selection, remarks);
    for (Descriptor old : selection.descriptors()) {
      if (ids.exists(old.id())) {
        Descriptor wanted = renumbering.of(roles.withinParts(old));
        requireUsable(old, wanted, selection, target);
        if (old instanceof TypeDescriptor type
            && type.type().user() instanceof EnumType before
            && target.relation(wanted.id()).orElseThrow() instanceof TypeDescriptor present
            && present.type().user() instanceof EnumType now) {
          RenamedLabels.requireUnused(before, now, selection, ids);
        }
        if (old instanceof Relation relation) {
          roles.requireTrustedOwner(relation, target.relation(wanted.id()).orElseThrow());
        }
        if (wanted instanceof SchemaDescriptor schema) {
          catalog = RestoredCollations.added(schema, catalog);
        } else if (wanted instanceof DatabaseDescriptor database) {
          catalog = RestoredInstallations.added(database, catalog);
        }
      } else if (!ids.isRenumbered(old.id())) {
        throw new SqlException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
            "the restore was begun by another release, which chose other objects",
            null,
            "Run it again.");
      } else {
        Descriptor added =
            adapted(renumbering.of(live.adapted(roles.within(old))), selection.request());
        added = names.applyTo(added, old, catalog);
        if (added instanceof SchemaDescriptor schema) {
          added = schema.withCollations(RestoredCollations.lacking(schema, catalog));
        }
        requireFree(added, catalog);
        catalog = catalog.with(new DescriptorChange(null, added.withVersion(1)));
      }
    }
    remarks.addAll(roles.remarks());
    return new Restoration(bounds.renumbered(catalog, ids, renumbering), remarks);
  }

  private static Descriptor adapted(Descriptor descriptor, RestoreRequest request) {
    if (request.isOfTables() && descriptor instanceof TableDescriptor table) {
      // Publications belong to the database. The caller decides which of them list the table again.
      TableReplication old = table.properties().replication();
      return table.withProperties(
          table
              .properties()
              .withReplication(new TableReplication(old.identity(), old.indexName(), List.of())));
    }
    String name = request.database();
    return name != null && descriptor instanceof DatabaseDescriptor database
        ? database.withName(name)
        : descriptor;
  }

  private static void requireUsable(
      Descriptor old, Descriptor wanted, Selection selection, CatalogSnapshot target) {
    switch (wanted) {
      case DatabaseDescriptor database -> {
        String name = Objects.requireNonNullElse(selection.request().database(), old.name());
        DatabaseDescriptor present =
            target
                .database(wanted.id())
                .orElseThrow(() -> gone(SqlState.INVALID_CATALOG_NAME, "database", name));
        if (!present.locale().isAlike(database.locale())) {
          throw new SqlException(
              SqlState.COLLATION_MISMATCH,
              "database \"" + name + "\" sorts text by another locale than the restored tables",
              null,
              "Restore into a database with the locale of their own, or restore that database"
                  + " WITH new_db_name.");
        }
      }
      case SchemaDescriptor _ -> {
        if (target.schema(wanted.id()).isEmpty()) {
          throw gone(SqlState.INVALID_SCHEMA_NAME, "schema", old.name());
        }
      }
      case TypeDescriptor type ->
          requireSame(type, selection.request().fromHistory() && type.id() == old.id(), target);
      case RoutineDescriptor routine -> requireSame(routine, target);
      default -> throw new AssertionError("nothing stands for " + old.name());
    }
  }

  /// Rows store enum labels by position, so the existing type may add labels but must not change
  /// any. The original type also qualifies if it [still holds][#stillHolds] its former values.
  private static void requireSame(
      TypeDescriptor wanted, boolean isOriginal, CatalogSnapshot target) {
    if (!(LiveObjects.reliedOn(wanted.id(), target).orElse(null)
        instanceof TypeDescriptor present)) {
      throw gone(SqlState.UNDEFINED_OBJECT, "type", wanted.name());
    }
    String schema = target.schema(present.schemaId()).map(SchemaDescriptor::name).orElse("");
    if (!RestoredCollations.areSame(wanted.type(), present.type())) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "type \""
              + schema
              + "."
              + wanted.name()
              + "\" already exists with another version of ICU",
          null,
          "Restore into another database WITH into_db, and refresh its collations.");
    }
    boolean same =
        (wanted.type().user() instanceof EnumType labels
                && present.type().user() instanceof EnumType there)
            ? there.labels().containsAll(labels.labels())
            : Arrays.equals(
                DescriptorCodec.encode(present),
                DescriptorCodec.encode(
                    present.withType(wanted.type()).withVersion(present.version())));
    if (!same && !(isOriginal && stillHolds(present.type(), wanted.type()))) {
      throw new SqlException(
          SqlState.DUPLICATE_OBJECT,
          "type \"" + schema + "." + wanted.name() + "\" already exists with another definition",
          null,
          "Restore into another database WITH into_db.");
    }
  }

  /// Whether a type has only been renamed or loosened. The labels of an enum never move.
  private static boolean stillHolds(SqlType now, SqlType before) {
    if (now.user() instanceof DomainType domain && before.user() instanceof DomainType former) {
      return (former.notNull() || !domain.notNull())
          && Each.map(former.checks(), DomainType.Check::sql)
              .containsAll(Each.map(domain.checks(), DomainType.Check::sql));
    }
    if (now.user() instanceof RowType row && before.user() instanceof RowType former) {
      return row.fields().size() == former.fields().size()
          && IntStream.range(0, row.fields().size())
              .allMatch(i ->
                  row.fields().get(i).name().equals(former.fields().get(i).name())
                      && row.types().get(i).catalogOid() == former.types().get(i).catalogOid()
                      && row.types().get(i).typmod() == former.types().get(i).typmod());
    }
    return true;
  }

  /// An immutable function must have the same body, because restored indexes and generated columns
  /// hold its results.
  private static void requireSame(RoutineDescriptor wanted, CatalogSnapshot target) {
    RoutineDescriptor present =
        target
            .routine(wanted.id())
            .orElseThrow(() -> gone(SqlState.UNDEFINED_FUNCTION, "function", wanted.name()));
    boolean immutable = wanted.options().volatility() == RoutineOptions.Volatility.IMMUTABLE;
    if (present.kind() != wanted.kind()
        || present.returnsSet() != wanted.returnsSet()
        || present.result().catalogOid() != wanted.result().catalogOid()
        || !CatalogRoutines.areSame(present.inputTypes(), wanted.inputTypes())
        || (immutable && !present.body().source().equals(wanted.body().source()))) {
      throw new SqlException(
          SqlState.DUPLICATE_FUNCTION,
          "function " + wanted.signature() + " already exists with another definition",
          null,
          "Restore into another database WITH into_db.");
    }
  }

  static SqlException gone(SqlState state, String kind, String name) {
    return new SqlException(state, kind + " \"" + name + "\" was dropped during the restore");
  }

  private static void requireFree(Descriptor added, CatalogSnapshot catalog) {
    if (added instanceof DatabaseDescriptor && catalog.database(added.name()).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_DATABASE,
          "database \"" + added.name() + "\" already exists",
          null,
          "Drop or rename it, or restore WITH new_db_name.");
    }
    if (added instanceof SchemaDescriptor schema
        && catalog.schema(schema.databaseId(), schema.name()).isPresent()) {
      throw new SqlException(
          SqlState.DUPLICATE_SCHEMA, "schema \"" + schema.name() + "\" already exists");
    }
    if (added instanceof RoutineDescriptor routine) {
      if (Each.any(
          catalog.routinesIn(routine.schemaId()),
          it ->
              it.name().equals(routine.name())
                  && CatalogRoutines.areSame(it.inputTypes(), routine.inputTypes()))) {
        throw new SqlException(
            SqlState.DUPLICATE_FUNCTION, "function " + routine.signature() + " already exists");
      }
    } else if (added instanceof Relation relation) {
      requireFree(relation, relation.name(), catalog);
    }
    if (added instanceof TableDescriptor table) {
      for (IndexDescriptor index : table.allIndexes()) {
        if (!table.hasImplicitKey() || index.id() != table.primary().id()) {
          requireFree(table, index.name(), catalog);
        }
      }
    }
  }

  private static void requireFree(Relation relation, String name, CatalogSnapshot catalog) {
    if (catalog.holderOfName(relation.schemaId(), name).isPresent()) {
      String schema = catalog.schema(relation.schemaId()).orElseThrow().name();
      throw new SqlException(
          SqlState.DUPLICATE_TABLE,
          "relation \"" + schema + "." + name + "\" already exists",
          null,
          "Drop or rename it, or restore WITH new_table_name or into_db.");
    }
  }
}
