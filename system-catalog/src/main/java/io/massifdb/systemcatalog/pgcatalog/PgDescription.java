package io.massifdb.systemcatalog.pgcatalog;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Commented;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.EventTrigger;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.Installations;
import io.massifdb.catalog.descriptor.InstalledExtension;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.SearchObject;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.type.RowType;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.DomainNotNull;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.KeyValues;
import io.massifdb.systemcatalog.table.ObjectLookup;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_description`: the comments set by COMMENT ON.
public final class PgDescription extends CatalogTable {
  private static final int CLASSOID = 1;
  private static final int OBJSUBID = 2;
  private static final int DESCRIPTION = 3;
  private static final long TYPES = 1247;
  private static final long SUBSCRIPTIONS = 6100;
  private static final long FIRST_USER_OID = 16_384;
  private static final Map<String, Long> CATALOGS =
      Map.of(
          "cast",
          2605L,
          "collation",
          3456L,
          "publication",
          6104L,
          EventTrigger.KIND,
          PgEventTrigger.OID);

  /// The one instance, since the cache of rows is by instance.
  public static final PgDescription TABLE = new PgDescription();

  private PgDescription() {
    super("pg_description", 0.5, SystemKey.of("objoid", ObjectLookup.OID));
  }

  /// One comment under the oids that it is known by.
  ///
  /// @param catalog oid of the catalog that holds the object
  private record Description(long object, long catalog, int column, String text) {}

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    if (rows.wantsRest()) {
      database.descriptor().ifPresent(it -> add(rows, it, ofExtensions(database)));
      for (SchemaDescriptor schema : database.catalog().schemas(database.id())) {
        add(rows, schema, whole(schema.comment(), schema.id(), PgNamespace.OID));
      }
      database.descriptor().ifPresent(it -> add(rows, it, ofDatabase(it)));
    }
    for (SequenceDescriptor sequence : rows.wantedSequences(database)) {
      add(rows, sequence, whole(commentOn(sequence), sequence.id(), PgClass.OID));
    }
    for (TypeDescriptor type : rows.wantedTypes(database)) {
      add(rows, type, whole(commentOn(type), type.id(), TYPES));
      add(rows, type, ofParts(type, database));
    }
    for (RoutineDescriptor routine : rows.wantedRoutines(database)) {
      add(rows, routine, whole(routine.comment(), routine.id(), RoutineRows.catalogOf(routine)));
    }
    for (TableDescriptor table : rows.wantedTables(database)) {
      for (Trigger trigger : table.triggers().list()) {
        add(rows, table, whole(trigger.comment(), trigger.oid(), PgTrigger.OID));
      }
      for (ObjectComments.Comment comment : table.comments().list()) {
        add(rows, table, describe(table, comment, database).stream().toList());
      }
    }
  }

  /// @param holder the descriptor that stores the comments
  private static void add(RowSet rows, Descriptor holder, List<Description> descriptions) {
    for (Description description : descriptions) {
      rows.add()
          .set("objoid", description.object())
          .set("classoid", description.catalog())
          .set("objsubid", description.column())
          .setOnRead("description", session -> session.shown(holder, description.text()));
    }
  }

  /// Reading the subscriptions costs a request, which a read by the oids of known objects saves.
  @Override
  protected List<List<@Nullable Object>> withUnshared(
      List<List<@Nullable Object>> rows, SystemContext context, @Nullable KeyValues values) {
    Set<Object> oids = values instanceof KeyValues.OneOf(Set<Object> asked) ? asked : null;
    if (oids != null
        && oids.stream().noneMatch(it -> it instanceof Long oid && isUnknown(oid, context))) {
      return rows;
    }
    List<List<@Nullable Object>> all = new ArrayList<>(rows);
    for (SubscriptionStatus it : context.state().subscriptions()) {
      if (it.comment() != null
          && it.databaseId() == context.databaseId()
          && (oids == null || oids.contains(it.id()))) {
        all.add(Arrays.<@Nullable Object>asList(it.id(), SUBSCRIPTIONS, 0L, it.comment()));
      }
    }
    return all;
  }

  private static boolean isUnknown(long oid, SystemContext context) {
    return oid >= FIRST_USER_OID
        && context.catalog().schema(oid).isEmpty()
        && new DatabaseView(context).owners(oid).isEmpty();
  }

  /// The comment on an object or on a column of it, or null.
  ///
  /// @param column 0 for the object itself
  /// @param catalog tests the oid of the system table that lists the object
  public static @Nullable String of(
      long object, int column, LongPredicate catalog, SystemContext context) {

    for (List<@Nullable Object> row :
        TABLE.rows(
            context,
            List.of(DESCRIPTION),
            TABLE.keys().getFirst(),
            new KeyValues.OneOf(Set.of(object)))) {
      if (Long.valueOf(column).equals(row.get(OBJSUBID))
          && row.get(CLASSOID) instanceof Long listedIn
          && catalog.test(listedIn)) {
        return (String) row.get(DESCRIPTION);
      }
    }
    return null;
  }

  private static Optional<Description> describe(
      TableDescriptor table, ObjectComments.Comment comment, DatabaseView database) {
    String name = comment.target().name();
    return switch (comment.target().kind()) {
      case "type" -> Optional.of(new Description(table.id(), TYPES, 0, comment.text()));
      case "rule" ->
          Optional.of(
              new Description(SyntheticOids.of(table.id(), 0), PgRewrite.OID, 0, comment.text()));
      case "table" -> Optional.of(new Description(table.id(), PgClass.OID, 0, comment.text()));
      case "column" ->
          table
              .column(name)
              .map(ColumnDescriptor::id)
              .map(table::columnNumber)
              .map(number -> new Description(table.id(), PgClass.OID, number, comment.text()));
      case StatisticsObject.COMMENT_KIND ->
          table
              .declarations()
              .statistics(name)
              .map(it ->
                  new Description(
                      PgStatisticExt.oid(table, it), PgStatisticExt.OID, 0, comment.text()));
      case "policy" ->
          table
              .properties()
              .security()
              .policy(name)
              .map(policy -> new Description(policy.id(), PgPolicy.OID, 0, comment.text()));
      case "index" ->
          table
              .index(name)
              .map(IndexDescriptor::oid)
              .map(oid -> new Description(oid, PgClass.OID, 0, comment.text()));
      default ->
          ConstraintView.of(table, database.catalog()).stream()
              .filter(constraint -> constraint.name().equals(name))
              .map(ConstraintView::oid)
              .findFirst()
              .or(() -> table.triggers().named(name).map(Trigger::oid))
              .map(oid -> new Description(oid, PgConstraint.OID, 0, comment.text()));
    };
  }

  private static List<Description> whole(@Nullable String text, long oid, long catalog) {
    return text == null ? List.of() : List.of(new Description(oid, catalog, 0, text));
  }

  private static @Nullable String commentOn(Commented object) {
    return object.comments().on(ObjectComments.Target.WHOLE).orElse(null);
  }

  /// The comments on the checks of a domain and on the fields of a composite type.
  private static List<Description> ofParts(TypeDescriptor type, DatabaseView database) {
    List<Description> found = new ArrayList<>();
    for (DomainConstraint each : DomainConstraint.of(List.of(type), database)) {
      type.comments()
          .on(ObjectComments.Target.named("constraint", each.check().name()))
          .ifPresent(text -> found.add(new Description(each.oid(), PgConstraint.OID, 0, text)));
    }
    for (DomainNotNull each : DomainNotNull.of(List.of(type), database)) {
      type.comments()
          .on(ObjectComments.Target.named("constraint", each.name()))
          .ifPresent(text -> found.add(new Description(each.oid(), PgConstraint.OID, 0, text)));
    }
    RowType row = type.type().row();
    for (ObjectComments.Comment comment : type.comments().list()) {
      if (row != null && comment.target().kind().equals("column")) {
        int number = type.fieldNumber(row.indexOf(comment.target().name()));
        found.add(new Description(type.id(), PgClass.OID, number, comment.text()));
      }
    }
    return found;
  }

  /// The comments on casts, collations, publications and event triggers.
  private static List<Description> ofDatabase(DatabaseDescriptor database) {
    List<Description> found = new ArrayList<>();
    for (ObjectComments.Comment comment : database.comments().list()) {
      Long catalog = CATALOGS.get(comment.target().kind());
      if (catalog != null) {
        found.add(new Description(comment.target().id(), catalog, 0, comment.text()));
      }
    }
    return found;
  }

  /// The comments on extensions and on the objects of text search.
  private static List<Description> ofExtensions(DatabaseView database) {
    List<Description> all = new ArrayList<>();
    all.add(
        new Description(
            ExtensionCatalog.PLPGSQL, ExtensionCatalog.OID, 0, Extension.PLPGSQL.comment()));
    Installations installations = ExtensionCatalog.names(database).installations();
    for (InstalledExtension each : installations.extensions()) {
      Optional.ofNullable(each.comment())
          .ifPresent(it ->
              all.add(
                  new Description(
                      ExtensionCatalog.oid(each.extension()), ExtensionCatalog.OID, 0, it)));
    }
    for (SearchObject each : installations.searchObjects()) {
      Optional.ofNullable(each.header().comment())
          .ifPresent(
              it -> all.add(new Description(each.oid(), ExtensionCatalog.catalogOf(each), 0, it)));
    }
    return all;
  }
}
