package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.ArrayList;
import java.util.List;

/// `information_schema.data_type_privileges`, which lists every place with a type that the role
/// sees, and `element_types`, which describes the elements of the arrays among them.
public final class InformationTypeDescriptors {
  /// A column, a field, a domain, a parameter or a routine's result.
  ///
  /// @param number its `dtd_identifier`; -1 for the result of a procedure, which has none
  /// @param collation as for [DescribedType#setCollation]
  private record Place(
      long schemaId, String name, String kind, int number, SqlType type, String collation) {
    RowSet.Row add(RowSet rows, DatabaseView database) {
      return StandardView.name(rows.add(), "object", database.schemaName(schemaId), name, database)
          .set("object_type", kind);
    }
  }

  private InformationTypeDescriptors() {}

  public static List<SystemTable> tables() {
    return List.of(
        new StandardView(
            "data_type_privileges",
            (rows, database) ->
                places(database)
                    .forEach(it ->
                        it.add(rows, database)
                            .set(
                                "dtd_identifier",
                                it.number() < 0 ? null : Integer.toString(it.number())))),
        new StandardView("element_types", InformationTypeDescriptors::elements));
  }

  private static void elements(RowSet rows, DatabaseView database) {
    for (Place place : places(database)) {
      DescribedType type = new DescribedType(place.type(), database);
      if (type.isArray()) {
        RowSet.Row row =
            type.element()
                .setName(place.add(rows, database), "udt")
                .set("collection_type_identifier", Integer.toString(place.number()))
                .set("data_type", type.element().spelled())
                .set("dtd_identifier", "a" + place.number());
        if (!place.kind().equals("ROUTINE")) {
          type.setCollation(row, place.collation(), place.schemaId());
        }
      }
    }
  }

  private static List<Place> places(DatabaseView database) {
    List<Place> places = new ArrayList<>();
    StandardView.standard(database.relations())
        .forEach(it -> addColumns(places, it, "TABLE", database));
    InformationTypes.shownComposites(database)
        .forEach(it -> addColumns(places, it, "USER-DEFINED TYPE", database));
    for (TypeDescriptor domain : InformationTypes.shownDomains(database)) {
      SqlType base = new DescribedType(domain.type(), database).base().type();
      places.add(new Place(domain.schemaId(), domain.name(), "DOMAIN", 1, base, ""));
    }
    for (RoutineDescriptor routine : InformationRoutines.shown(database)) {
      List<SqlType> types = new ArrayList<>(List.of(routine.result()));
      routine.parameters().forEach(it -> types.add(it.type()));
      for (int i = 0; i < types.size(); i++) {
        int number = i == 0 && routine.kind() == RoutineDescriptor.Kind.PROCEDURE ? -1 : i;
        places.add(
            new Place(
                routine.schemaId(),
                StandardView.specificName(routine),
                "ROUTINE",
                number,
                types.get(i),
                ""));
      }
    }
    return places;
  }

  private static void addColumns(
      List<Place> places, RelationView relation, String kind, DatabaseView database) {
    for (RelationView.Attribute it : relation.attributes()) {
      if (Audience.usersOfColumn(relation, it).test(database)) {
        String collation = relation.codePointCollation(it, database.catalog());
        places.add(
            new Place(
                relation.schemaId(), relation.name(), kind, it.number(), it.type(), collation));
      }
    }
  }
}
