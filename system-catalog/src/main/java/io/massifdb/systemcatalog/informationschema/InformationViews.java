package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.Updatability;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import org.jspecify.annotations.Nullable;

/// `information_schema.views`: views, in the standard's form.
public final class InformationViews extends CatalogTable {
  public InformationViews() {
    super(
        SystemSchemas.INFORMATION_SCHEMA,
        "views",
        0.1,
        SystemKey.name("table_name"),
        SystemKey.schema("table_schema"));
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {

    for (RelationView relation : rows.wantedTablesAndViews(database)) {
      if (relation.kind() != RelationView.Kind.VIEW) {
        continue;
      }
      TableDescriptor view = relation.table();
      rows.add(Audience.users(view))
          .set("table_catalog", database.name())
          .set("table_schema", relation.schema())
          .set("table_name", relation.name())
          .setOnRead(
              "view_definition",
              session ->
                  view == null || !Audience.owners(view).test(session)
                      ? null
                      : new ObjectDefinitions(session).view(view))
          .set("check_option", view == null ? "NONE" : view.properties().checkOption().name())
          .setOnRead(
              "is_updatable",
              session -> accepts(relation, Updatability.UPDATE | Updatability.DELETE, session))
          .setOnRead(
              "is_insertable_into", session -> accepts(relation, Updatability.INSERT, session))
          .set("is_trigger_updatable", replaced(view, Trigger.Event.UPDATE))
          .set("is_trigger_deletable", replaced(view, Trigger.Event.DELETE))
          .set("is_trigger_insertable_into", replaced(view, Trigger.Event.INSERT));
    }
  }

  static String accepts(RelationView relation, int writes, DatabaseView session) {
    return StandardView.yesOrNo(
        (new Updatability(session, false).ofRelation(relation.oid()) & writes) == writes);
  }

  private static String replaced(@Nullable TableDescriptor view, Trigger.Event event) {
    return view != null && view.triggers().replaces(event) ? "YES" : "NO";
  }
}
