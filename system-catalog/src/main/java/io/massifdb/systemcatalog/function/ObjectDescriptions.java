package io.massifdb.systemcatalog.function;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.function.CatalogRows.Row;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `pg_describe_object`: an object in words, read from the system table that lists it. Confined to
/// one statement.
final class ObjectDescriptions {
  private static final long PUBLICATIONS = 6104;

  private final DatabaseView database;
  private final RegisteredNames names;
  private final CatalogRows rows;

  ObjectDescriptions(DatabaseView database, RegisteredNames names, CatalogRows rows) {
    this.database = database;
    this.names = names;
    this.rows = rows;
  }

  /// Null if there is no such object.
  ///
  /// @param column the number of a relation's column, or 0
  @Nullable String of(long catalogOid, long oid, long column) {
    String catalog = rows.catalog(catalogOid);
    if (catalog.equals("pg_class")) {
      return relation(oid, column);
    }
    Row row = rows.row(catalog, oid);
    if (row == null) {
      return null;
    }
    return switch (catalog) {
      case "pg_type" -> "type " + named(TypeKind.REGTYPE, oid, row.text("typname"));
      case "pg_proc" -> "function " + named(TypeKind.REGPROCEDURE, oid, row.text("proname"));
      case "pg_operator" -> "operator " + names.display(TypeKind.REGOPERATOR, oid);
      case "pg_cast" -> "cast from " + type(row, "castsource") + " to " + type(row, "casttarget");
      case "pg_collation" -> "collation " + inSchema(row, "collnamespace", "collname");
      case "pg_opclass" -> "operator class " + ofMethod(row, "opc");
      case "pg_opfamily" -> "operator family " + ofMethod(row, "opf");
      case "pg_ts_config" -> "text search configuration " + names.display(TypeKind.REGCONFIG, oid);
      case "pg_ts_dict" -> "text search dictionary " + names.display(TypeKind.REGDICTIONARY, oid);
      case "pg_ts_parser" -> "text search parser " + Quoting.identifier(row.text("prsname"));
      case "pg_ts_template" -> "text search template " + Quoting.identifier(row.text("tmplname"));
      case "pg_attrdef" ->
          "default value for " + relation(row.number("adrelid"), row.number("adnum"));
      case "pg_constraint" -> "constraint " + part(row, "conname", "conrelid");
      case "pg_rewrite" -> "rule " + part(row, "rulename", "ev_class");
      case "pg_trigger" -> "trigger " + part(row, "tgname", "tgrelid");
      case "pg_policy" -> "policy " + part(row, "polname", "polrelid");
      case "pg_namespace" -> "schema " + row.text("nspname");
      case "pg_extension" -> "extension " + row.text("extname");
      case "pg_event_trigger" -> "event trigger " + row.text("evtname");
      case "pg_language" -> "language " + row.text("lanname");
      case "pg_am" -> "access method " + row.text("amname");
      case "pg_authid" -> "role " + row.text("rolname");
      case "pg_database" -> "database " + row.text("datname");
      case "pg_tablespace" -> "tablespace " + row.text("spcname");
      case "pg_publication" -> "publication " + row.text("pubname");
      case "pg_publication_rel" ->
          "publication of "
              + relation(row.number("prrelid"), 0)
              + " in "
              + of(PUBLICATIONS, row.number("prpubid"), 0);
      case "pg_publication_namespace" ->
          "publication of schema "
              + database.schemaName(row.number("pnnspid"))
              + " in "
              + of(PUBLICATIONS, row.number("pnpubid"), 0);
      case "pg_subscription" -> "subscription " + row.text("subname");
      case "pg_largeobject" -> "large object " + oid;
      case "pg_statistic_ext" -> "statistics object " + inSchema(row, "stxnamespace", "stxname");
      case "pg_default_acl" -> defaultPrivileges(row);
      default ->
          throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED, "objects of " + catalog + " cannot be described");
    };
  }

  private @Nullable String relation(long oid, long column) {
    RelationView relation = database.relation(oid).orElse(null);
    if (relation == null) {
      return null;
    }
    String whole = ObjectAddresses.noun(relation) + " " + names.display(TypeKind.REGCLASS, oid);
    return column == 0
        ? whole
        : relation.attributes().stream()
            .filter(it -> it.number() == column)
            .map(it -> "column " + it.name() + " of " + whole)
            .findFirst()
            .orElse(null);
  }

  /// A domain's constraint has no relation.
  private String part(Row row, String name, String relation) {
    String owner = relation(row.number(relation), 0);
    return row.text(name) + (owner == null ? "" : " on " + owner);
  }

  /// The object's name, with its schema unless the search path has that.
  private String inSchema(Row row, String schemaColumn, String nameColumn) {
    String schema = database.schemaName(row.number(schemaColumn));
    return database.searchPath().contains(schema)
        ? Quoting.identifier(row.text(nameColumn))
        : ObjectDefinitions.qualified(schema, row.text(nameColumn));
  }

  private String defaultPrivileges(Row row) {
    String objects =
        switch (row.text("defaclobjtype")) {
          case "r" -> "relations";
          case "S" -> "sequences";
          case "f" -> "functions";
          case "T" -> "types";
          case "L" -> "large objects";
          default -> "schemas";
        };
    long schema = row.number("defaclnamespace");
    return "default privileges on new %s belonging to role %s%s"
        .formatted(
            objects,
            named(TypeKind.REGROLE, row.number("defaclrole"), row.text("defaclrole")),
            schema == 0 ? "" : " in schema " + database.schemaName(schema));
  }

  private String ofMethod(Row row, String prefix) {
    return Quoting.identifier(row.text(prefix + "name"))
        + " for access method "
        + AccessMethods.name(row.number(prefix + "method"));
  }

  private String type(Row row, String column) {
    return named(TypeKind.REGTYPE, row.number(column), row.text(column));
  }

  private String named(TypeKind kind, long oid, String fallback) {
    return Objects.requireNonNullElse(names.display(kind, oid), fallback);
  }
}
