package io.massifdb.systemcatalog.function;

import static java.util.Objects.requireNonNull;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.function.CatalogRows.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `pg_identify_object`, `pg_identify_object_as_address` and `pg_get_object_address`: names of
/// objects that do not depend on the search path. Confined to one statement.
final class ObjectAddresses {
  /// A kind of object.
  ///
  /// @param prefix what the names of its catalog's columns begin with
  private record Kind(String type, String catalog, String prefix) {}

  /// The first kind of a catalog names an object that does not exist.
  private static final List<Kind> KINDS =
      """
      relation,pg_class,rel
      type,pg_type,typ
      routine,pg_proc,pro
      function,pg_proc,pro
      procedure,pg_proc,pro
      aggregate,pg_proc,pro
      operator,pg_operator,opr
      cast,pg_cast,cast
      collation,pg_collation,coll
      constraint,pg_constraint,con
      table constraint,pg_constraint,con
      domain constraint,pg_constraint,con
      default value,pg_attrdef,ad
      operator class,pg_opclass,opc
      operator family,pg_opfamily,opf
      text search configuration,pg_ts_config,cfg
      text search dictionary,pg_ts_dict,dict
      text search parser,pg_ts_parser,prs
      text search template,pg_ts_template,tmpl
      statistics object,pg_statistic_ext,stx
      rule,pg_rewrite,rule
      trigger,pg_trigger,tg
      policy,pg_policy,pol
      schema,pg_namespace,nsp
      extension,pg_extension,ext
      event trigger,pg_event_trigger,evt
      language,pg_language,lan
      access method,pg_am,am
      role,pg_authid,rol
      database,pg_database,dat
      tablespace,pg_tablespace,spc
      publication,pg_publication,pub
      publication relation,pg_publication_rel,pr
      subscription,pg_subscription,sub
      large object,pg_largeobject,lom
      """
          .lines()
          .map(line -> line.split(",", -1))
          .map(it -> new Kind(it[0], it[1], it[2]))
          .toList();

  private static final Map<String, String> RELATIONS =
      Map.of(
          "i", "index",
          "I", "index",
          "S", "sequence",
          "v", "view",
          "m", "materialized view",
          "c", "composite type");

  /// The built-in types that have a name in the grammar, which needs no schema.
  private static final Set<String> OF_GRAMMAR =
      Set.of(
          ("bit varbit bool bpchar varchar float4 float8 int2 int4 int8 numeric interval time"
                  + " timetz timestamp timestamptz")
              .split(" "));

  /// @param name null unless schema and name alone identify the object
  /// @param names with `arguments`, what [#find] takes
  private record Address(
      String type,
      @Nullable String schema,
      @Nullable String name,
      String identity,
      List<String> names,
      List<String> arguments) {}

  private final DatabaseView database;
  private final RegisteredNames registered;
  private final CatalogRows rows;

  ObjectAddresses(DatabaseView database, RegisteredNames registered, CatalogRows rows) {
    this.database = database;
    this.registered = registered;
    this.rows = rows;
  }

  /// `pg_identify_object`.
  RecordValue identity(long catalog, long oid, long column) {
    Kind kind = kind(catalog);
    Address found = address(kind, oid, column);
    return new RecordValue(
        List.of(SqlType.TEXT, SqlType.TEXT, SqlType.TEXT, SqlType.TEXT),
        found == null
            ? Arrays.asList(kind.type(), null, null, null)
            : Arrays.asList(
                found.type(), quoted(found.schema()), quoted(found.name()), found.identity()));
  }

  /// `pg_identify_object_as_address`.
  RecordValue parts(long catalog, long oid, long column) {
    Kind kind = kind(catalog);
    Address found = address(kind, oid, column);
    return new RecordValue(
        List.of(SqlType.TEXT, SqlType.array(SqlType.TEXT), SqlType.array(SqlType.TEXT)),
        found == null
            ? Arrays.asList(kind.type(), null, null)
            : Arrays.asList(
                found.type(),
                ArrayValue.of(SqlType.TEXT, found.names()),
                ArrayValue.of(SqlType.TEXT, found.arguments())));
  }

  private Kind kind(long catalogOid) {
    String catalog = rows.catalog(catalogOid);
    return KINDS.stream()
        .filter(it -> it.catalog().equals(catalog))
        .findFirst()
        .orElseThrow(() ->
            new SqlException(
                SqlState.FEATURE_NOT_SUPPORTED,
                "objects of class " + catalogOid + " cannot be identified"));
  }

  private @Nullable Address address(Kind kind, long oid, long column) {
    if (kind.catalog().equals("pg_class")) {
      return relation(oid, column);
    }
    Row row = rows.row(kind.catalog(), oid);
    if (row == null) {
      return null;
    }
    String type = kind.type();
    return switch (kind.catalog()) {
      case "pg_type" ->
          new Address(
              type, schema(kind, row), name(kind, row), type(oid), List.of(type(oid)), List.of());
      case "pg_proc", "pg_operator" -> routine(kind, row);
      case "pg_cast" -> {
        String from = type(row.number("castsource"));
        String to = type(row.number("casttarget"));
        yield new Address(
            type, null, null, "(" + from + " AS " + to + ")", List.of(from), List.of(to));
      }
      case "pg_constraint" -> constraint(kind, row);
      case "pg_rewrite" -> part(type, null, name(kind, row), row.number("ev_class"));
      case "pg_trigger", "pg_policy" ->
          part(type, null, name(kind, row), row.number(kind.prefix() + "relid"));
      case "pg_attrdef" -> {
        Address of = requireNonNull(relation(row.number("adrelid"), row.number("adnum")));
        yield new Address(type, null, null, "for " + of.identity(), of.names(), List.of());
      }
      case "pg_opclass", "pg_opfamily" -> {
        String method = requireNonNull(AccessMethods.name(row.number(kind.prefix() + "method")));
        String schema = schema(kind, row);
        String name = name(kind, row);
        String identity = dotted(List.of(schema, name)) + " USING " + Quoting.identifier(method);
        yield new Address(type, schema, name, identity, List.of(method, schema, name), List.of());
      }
      case "pg_publication_rel" -> {
        Address of = requireNonNull(relation(row.number("prrelid"), 0));
        String name =
            requireNonNull(rows.row("pg_publication", row.number("prpubid"))).text("pubname");
        yield new Address(
            type, null, null, of.identity() + " in publication " + name, of.names(), List.of(name));
      }
      case "pg_largeobject" ->
          new Address(type, null, null, "" + oid, List.of(Long.toString(oid)), List.of());
      default -> {
        // The schema of an extension holds its members, not the extension itself.
        String schema =
            row.columns().contains(kind.prefix() + "namespace") && !type.equals("extension")
                ? schema(kind, row)
                : null;
        String name = name(kind, row);
        List<String> names = schema == null ? List.of(name) : List.of(schema, name);
        yield new Address(type, schema, name, dotted(names), names, List.of());
      }
    };
  }

  /// What SQL calls a relation of this kind.
  static String noun(RelationView relation) {
    return RELATIONS.getOrDefault(relation.kind().letter(), "table");
  }

  private @Nullable Address relation(long oid, long column) {
    RelationView relation = database.relation(oid).orElse(null);
    if (relation == null) {
      return null;
    }
    List<String> names = new ArrayList<>(List.of(relation.schema(), relation.name()));
    relation.attributes().stream()
        .filter(it -> it.number() == column)
        .forEach(it -> names.add(it.name()));
    String type = noun(relation) + (column == 0 ? "" : " column");
    return column != 0 && names.size() == 2
        ? null
        : new Address(type, relation.schema(), relation.name(), dotted(names), names, List.of());
  }

  private Address routine(Kind kind, Row row) {
    boolean operator = kind.catalog().equals("pg_operator");
    Stream<Long> oids =
        operator
            ? Stream.of(row.number("oprleft"), row.number("oprright"))
            : ((ArrayValue) requireNonNull(row.value("proargtypes")))
                .values().stream().map(it -> (Long) requireNonNull(it));
    List<String> types = oids.map(it -> it == 0 ? "NONE" : type(it)).toList();
    String type =
        operator
            ? kind.type()
            : Map.of("a", "aggregate", "p", "procedure")
                .getOrDefault(row.text("prokind"), "function");
    String schema = schema(kind, row);
    String name = name(kind, row);
    return new Address(
        type,
        schema,
        null,
        "%s.%s(%s)"
            .formatted(quoted(schema), operator ? name : quoted(name), String.join(",", types)),
        List.of(schema, name),
        Each.filter(types, it -> !it.equals("NONE")));
  }

  private Address constraint(Kind kind, Row row) {
    String name = name(kind, row);
    if (row.number("conrelid") != 0) {
      return part("table constraint", schema(kind, row), name, row.number("conrelid"));
    }
    String domain = type(row.number("contypid"));
    return new Address(
        "domain constraint",
        schema(kind, row),
        null,
        quoted(name) + " on " + domain,
        List.of(domain),
        List.of(name));
  }

  private Address part(String type, @Nullable String schema, String name, long relation) {
    Address owner = requireNonNull(relation(relation, 0));
    List<String> names = new ArrayList<>(owner.names());
    names.add(name);
    return new Address(
        type, schema, null, quoted(name) + " on " + owner.identity(), names, List.of());
  }

  private String type(long oid) {
    Row row = rows.row("pg_type", oid);
    if (row == null) {
      return "???";
    }
    Row element = rows.row("pg_type", row.number("typelem"));
    if (element != null && element.number("typarray") == oid) {
      return type(element.number("oid")) + "[]";
    }
    SqlType builtIn = SqlType.fromOid((int) oid, -1);
    return builtIn != null && OF_GRAMMAR.contains(row.text("typname"))
        ? builtIn.kind().sqlName()
        : dotted(List.of(database.schemaName(row.number("typnamespace")), row.text("typname")));
  }

  private String schema(Kind kind, Row row) {
    return database.schemaName(row.number(kind.prefix() + "namespace"));
  }

  private static String name(Kind kind, Row row) {
    return row.text(kind.prefix() + "name");
  }

  private static @Nullable String quoted(@Nullable String name) {
    return name == null ? null : Quoting.identifier(name);
  }

  private static String dotted(List<String> names) {
    return String.join(".", Each.map(names, Quoting::identifier));
  }

  /// `pg_get_object_address`.
  RecordValue find(String type, ArrayValue nameArray, ArrayValue argumentArray) {
    List<String> names = texts(nameArray);
    List<String> arguments = texts(argumentArray);
    if (names.isEmpty()) {
      throw invalid("name list length must be at least 1");
    }
    String noun = type.replaceFirst(" column$", "");
    if (noun.equals("table") || RELATIONS.containsValue(noun)) {
      return findRelation(noun, names, !noun.equals(type));
    }
    Kind kind =
        KINDS.stream()
            .filter(it -> it.type().equals(type))
            .filter(_ -> !Set.of("relation", "routine", "constraint").contains(type))
            .findFirst()
            .orElseThrow(() -> invalid("unrecognized object type \"" + type + "\""));
    List<String> types =
        Set.of("pg_proc", "pg_operator", "pg_cast").contains(kind.catalog())
            ? Each.map(arguments, this::typeNamed)
            : arguments;
    for (List<String> candidate : qualified(kind, names)) {
      for (Row row : rows.all(kind.catalog())) {
        Address address = requireNonNull(address(kind, row.number("oid"), 0));
        if (address.type().equals(type)
            && address.names().equals(candidate)
            && address.arguments().equals(types)) {
          return found(kind.catalog(), row.number("oid"), 0);
        }
      }
    }
    throw new SqlException(
        switch (kind.catalog()) {
          case "pg_proc", "pg_operator" -> SqlState.UNDEFINED_FUNCTION;
          case "pg_namespace" -> SqlState.INVALID_SCHEMA_NAME;
          case "pg_database" -> SqlState.INVALID_CATALOG_NAME;
          default -> SqlState.UNDEFINED_OBJECT;
        },
        type + " \"" + String.join(".", names) + "\" does not exist");
  }

  /// The full names that the given ones may mean, in the order of the search path.
  private List<List<String>> qualified(Kind kind, List<String> names) {
    return switch (kind.type()) {
      case "type", "cast", "domain constraint" -> List.of(List.of(typeNamed(names.getFirst())));
      case "table constraint", "default value", "rule", "trigger", "policy" -> {
        List<String> all = new ArrayList<>(relationNamed(withoutLast(names)).names());
        all.add(names.getLast());
        yield List.of(all);
      }
      case "publication relation" -> List.of(relationNamed(names).names());
      default -> {
        int at = kind.type().startsWith("operator ") ? 1 : 0;
        if (names.size() > at + 1) {
          var _ = registered.usable(names.subList(at, names.size()));
        }
        List<List<String>> candidates = new ArrayList<>(List.of(names));
        for (String schema : database.order().schemasWithoutTemporary(List.of(names.getLast()))) {
          List<String> all = new ArrayList<>(names);
          all.add(at, schema);
          candidates.add(all);
        }
        yield candidates;
      }
    };
  }

  private RecordValue findRelation(String noun, List<String> names, boolean ofColumn) {
    long oid = registered.existingRelation(dotted(ofColumn ? withoutLast(names) : names));
    RelationView relation = database.relation(oid).orElseThrow();
    if (!ofColumn && !noun(relation).equals(noun)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "\"%s\" is not %s %s"
              .formatted(relation.name(), noun.equals("index") ? "an" : "a", noun));
    }
    return found(
        "pg_class",
        oid,
        !ofColumn
            ? 0
            : relation.attributes().stream()
                .filter(it -> it.name().equals(names.getLast()))
                .findFirst()
                .orElseThrow(() ->
                    new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"%s\" of relation \"%s\" does not exist"
                            .formatted(names.getLast(), relation.name())))
                .number());
  }

  private static List<String> withoutLast(List<String> names) {
    if (names.size() < 2) {
      throw new SqlException(SqlState.SYNTAX_ERROR, "must specify relation and object name");
    }
    return names.subList(0, names.size() - 1);
  }

  private Address relationNamed(List<String> names) {
    return requireNonNull(relation(registered.existingRelation(dotted(names)), 0));
  }

  private String typeNamed(String name) {
    Long oid = registered.lookUp(TypeKind.REGTYPE, name);
    if (oid == null) {
      throw new SqlException(SqlState.UNDEFINED_OBJECT, "type \"" + name + "\" does not exist");
    }
    return type(oid);
  }

  private static RecordValue found(String catalog, long oid, long column) {
    long catalogOid =
        SystemTables.standard().findInPgCatalog(catalog).orElseThrow().relation().oid();
    return new RecordValue(
        List.of(SqlType.OID, SqlType.OID, SqlType.INT4), List.of(catalogOid, oid, column));
  }

  private static List<String> texts(ArrayValue array) {
    if (array.values().stream().anyMatch(it -> it == null)) {
      throw invalid("name or argument lists may not contain nulls");
    }
    return array.values().stream().map(String::valueOf).toList();
  }

  private static SqlException invalid(String message) {
    return new SqlException(SqlState.INVALID_PARAMETER_VALUE, message);
  }
}
