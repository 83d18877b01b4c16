package io.massifdb.importer;

import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.system.ShellException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The part of the source's database that is imported. The dump, the publication, the checks and
/// the comparison all ask here, so they agree.
///
/// What is left out is kept by name and looked up in each query. So a partition that is added to
/// such a table during the import is left out too.
record Scope(Set<Exclusion> exclusions) {
  static final Scope EVERYTHING = new Scope(Set.of());

  enum Kind {
    TABLE("--exclude-table"),
    SCHEMA("--exclude-schema"),
    EXTENSION("--exclude-extension");

    final String option;

    Kind(String option) {
      this.option = option;
    }
  }

  /// @param schema empty unless it is a table
  record Exclusion(Kind kind, String schema, String name) {
    /// Reads a name as SQL writes it. A table without a schema is in `public`.
    static Exclusion parse(Kind kind, String text) throws ShellException {
      // An extension's name often has a hyphen.
      if (kind == Kind.EXTENSION && text.matches("[\\w-]+")) {
        return new Exclusion(kind, "", text);
      }
      List<SqlToken> tokens = SqlToken.all(text);
      boolean qualified = kind == Kind.TABLE && tokens.size() == 3 && tokens.get(1).is(".");
      if (!(qualified || tokens.size() == 1)
          || !tokens.getFirst().isName()
          || !tokens.getLast().isName()) {
        throw new ShellException(kind.option + " takes one name as SQL writes it, not " + text);
      }
      String usual = kind == Kind.TABLE ? "public" : "";
      return new Exclusion(
          kind, qualified ? Sql.value(tokens.getFirst()) : usual, Sql.value(tokens.getLast()));
    }

    String quoted() {
      return (schema.isEmpty() ? "" : Sql.name(schema) + ".") + Sql.name(name);
    }

    @Override
    public String toString() {
      return kind.option + " " + quoted();
    }
  }

  /// The condition that the schema `n` is imported.
  String schemas() {
    return Sql.USER_SCHEMA + (isEverything() ? "" : " AND NOT n.nspname" + isAmong(Kind.SCHEMA));
  }

  /// As [Sql#USER_RELATIONS], for those that are imported.
  String relations() {
    return Sql.USER_RELATIONS + (isEverything() ? "" : " AND " + keeps("c.oid"));
  }

  /// The condition that the relation with this oid is not left out.
  String keeps(String oid) {
    return isEverything() ? "true" : oid + " NOT IN (" + leftOutRelations() + ")";
  }

  /// A query for the oids. A table takes its partitions, indexes and own sequences along.
  String leftOutRelations() {
    String tables =
        of(Kind.TABLE).stream()
            .map(it ->
                " OR (nspname = %s AND relname = %s)"
                    .formatted(Sql.literal(it.schema()), Sql.literal(it.name())))
            .collect(Collectors.joining());
    return """
    WITH RECURSIVE left_out (id) AS (
      SELECT r.oid FROM pg_class r JOIN pg_namespace s ON s.oid = r.relnamespace WHERE nspname%s%s
      UNION SELECT objid FROM left_out JOIN pg_depend ON refobjid = id AND deptype IN ('a', 'i')
        AND refclassid = 'pg_class'::regclass AND classid = 'pg_class'::regclass)
    SELECT id FROM left_out\
    """
        .formatted(isAmong(Kind.SCHEMA), tables);
  }

  /// The end of the condition that a name is one of the schemas or extensions that are left out.
  String isAmong(Kind kind) {
    return of(kind).stream()
        .map(it -> Sql.literal(it.name()))
        .collect(Collectors.joining(", ", " = ANY (ARRAY[", "]::name[])"));
  }

  List<Exclusion> of(Kind kind) {
    return exclusions.stream().filter(it -> it.kind() == kind).toList();
  }

  boolean isEverything() {
    return exclusions.isEmpty();
  }

  /// The options of `pg_dump` for the tables and schemas. Quotes make its patterns plain names.
  List<String> dumpOptions(Server source) throws ImportException {
    List<String> options = new ArrayList<>();
    of(Kind.SCHEMA).forEach(it -> options.add("--exclude-schema=" + it.quoted()));
    for (List<String> row : source.rows("SELECT nspname, relname" + leftOutBesideSchemas())) {
      options.add("--exclude-table=" + Sql.name(row.get(0)) + "." + Sql.name(row.get(1)));
    }
    return options;
  }

  private String leftOutBesideSchemas() {
    return " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE %s AND relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND NOT (%s)"
        .formatted(schemas(), keeps("c.oid"));
  }

  /// Names what is left out. A name that matches nothing is likely a slip, so it blocks.
  void check(Server source, Report report) throws ImportException {
    for (Exclusion it :
        exclusions.stream().sorted(Comparator.comparing(Exclusion::toString)).toList()) {
      String name = Sql.literal(it.name());
      String found =
          switch (it.kind()) {
            case TABLE ->
                "%s AND relkind IN ('r', 'p', 'v', 'm', 'f', 'S') AND nspname = %s AND relname = %s"
                    .formatted(Sql.USER_RELATIONS, Sql.literal(it.schema()), name);
            case SCHEMA ->
                " FROM pg_namespace n WHERE " + Sql.USER_SCHEMA + " AND nspname = " + name;
            case EXTENSION -> " FROM pg_extension WHERE extname = " + name;
          };
      if (!source.holds("EXISTS (SELECT" + found + ")")) {
        report.block(it + " names nothing that the import would copy");
      } else if (it.kind() != Kind.TABLE) {
        report.warn(
            (it.kind() == Kind.SCHEMA ? "schema " : "extension ") + it.quoted() + " is left out");
      }
    }
    source
        .column("SELECT c.oid::regclass::text" + leftOutBesideSchemas() + " ORDER BY 1")
        .forEach(relation -> report.warn(relation + " is left out"));
    // The target would accept a key to the other partitions, and a subscription checks none.
    source
        .column(
            """
            SELECT DISTINCT format('table %%s has a foreign key to %%s, which is left out; leave out both, or drop the key', conrelid::regclass, confrelid::regclass)
            FROM pg_constraint WHERE contype = 'f' AND %s AND NOT (%s) ORDER BY 1\
            """
                .formatted(keeps("conrelid"), keeps("confrelid")))
        .forEach(report::block);
  }
}
