package io.massifdb.systemcatalog.informationschema;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.expression.collect.Each;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.DomainNotNull;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemTable;
import java.util.List;

/// The views of `information_schema` about domains and composite types, and the columns that have
/// them.
public final class InformationTypes {
  private InformationTypes() {}

  public static List<SystemTable> tables() {
    return List.of(
        new StandardView("domains", InformationTypes::domains),
        new StandardView("domain_constraints", InformationTypes::domainConstraints),
        new StandardView("domain_udt_usage", InformationTypes::domainBases),
        new StandardView("user_defined_types", InformationTypes::compositeTypes),
        new StandardView("attributes", InformationTypes::attributes),
        new StandardView("column_domain_usage", (rows, database) -> columns(rows, database, true)),
        new StandardView("column_udt_usage", (rows, database) -> columns(rows, database, false)));
  }

  static List<TypeDescriptor> shownDomains(DatabaseView database) {
    return Each.filter(
        database.types(), it -> it.isDomain() && Audience.usersOfType(it).test(database));
  }

  static List<RelationView> shownComposites(DatabaseView database) {
    return database.types().stream()
        .filter(it -> Audience.usersOfType(it).test(database))
        .flatMap(it -> database.relation(it.id()).stream())
        .toList();
  }

  private static void domains(RowSet rows, DatabaseView database) {
    for (TypeDescriptor domain : shownDomains(database)) {
      DescribedType type = new DescribedType(domain.type(), database);
      DescribedType base = type.base();
      RowSet.Row row = StandardView.name(rows.add(), "domain", domain, database);
      base.setMeasures(base.setName(row, "udt"))
          .set("data_type", base.spelled())
          .set("domain_default", database.text(Definition.defaultOf(domain)))
          .set("dtd_identifier", "1");
      type.setCollation(row, "", domain.schemaId());
    }
  }

  private static void domainConstraints(RowSet rows, DatabaseView database) {
    DomainConstraint.of(shownDomains(database), database)
        .forEach(it -> domainConstraint(rows, it.type(), it.check().name(), database));
    DomainNotNull.of(shownDomains(database), database)
        .forEach(it -> domainConstraint(rows, it.type(), it.name(), database));
  }

  private static void domainConstraint(
      RowSet rows, TypeDescriptor domain, String name, DatabaseView database) {
    RowSet.Row row = StandardView.name(rows.add(), "domain", domain, database);
    StandardView.name(row, "constraint", database.schemaName(domain.schemaId()), name, database)
        .set("is_deferrable", "NO")
        .set("initially_deferred", "NO");
  }

  private static void domainBases(RowSet rows, DatabaseView database) {
    for (TypeDescriptor domain : Each.filter(database.types(), TypeDescriptor::isDomain)) {
      DescribedType base = new DescribedType(domain.type(), database).base();
      if (base.isOwned()) {
        base.setName(StandardView.name(rows.add(), "domain", domain, database), "udt");
      }
    }
  }

  private static void compositeTypes(RowSet rows, DatabaseView database) {
    for (RelationView type : shownComposites(database)) {
      StandardView.name(rows.add(), "user_defined_type", type.schema(), type.name(), database)
          .set("user_defined_type_category", "STRUCTURED")
          .set("is_instantiable", "YES");
    }
  }

  private static void attributes(RowSet rows, DatabaseView database) {
    for (RelationView composite : shownComposites(database)) {
      for (RelationView.Attribute attribute : composite.attributes()) {
        DescribedType type = new DescribedType(attribute.type(), database);
        RowSet.Row row =
            StandardView.name(rows.add(), "udt", composite.schema(), composite.name(), database);
        type.base()
            .setMeasures(type.setName(row, "attribute_udt"))
            .set("attribute_name", attribute.name())
            .set("ordinal_position", attribute.number())
            .set("is_nullable", StandardView.yesOrNo(!type.refusesNull()))
            .set("data_type", type.dataType())
            .set("dtd_identifier", Integer.toString(attribute.number()))
            .set("is_derived_reference_attribute", "NO");
        type.setCollation(
            row, composite.codePointCollation(attribute, database.catalog()), composite.schemaId());
      }
    }
  }

  /// The columns whose domain, or else whose type below a domain, the role owns.
  private static void columns(RowSet rows, DatabaseView database, boolean ofDomains) {
    for (RelationView relation : StandardView.standard(database.relations())) {
      for (RelationView.Attribute attribute : relation.attributes()) {
        DescribedType declared = new DescribedType(attribute.type(), database);
        DescribedType type = ofDomains ? declared : declared.base();
        if ((!ofDomains || attribute.type().domain() != null) && type.isOwned()) {
          RowSet.Row row = type.setName(rows.add(), ofDomains ? "domain" : "udt");
          StandardView.name(row, "table", relation.schema(), relation.name(), database)
              .set("column_name", attribute.name());
        }
      }
    }
  }
}
