package io.massifdb.shell.describe;

import io.massifdb.shell.input.MetaArguments;
import io.massifdb.shell.input.SqlToken;
import io.massifdb.shell.output.Output;
import io.massifdb.shell.output.ResultTable;
import io.massifdb.shell.system.ShellException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The lists of the `\d` family; a single relation is [DescribeRelation]'s.
public final class DescribeCommands {
  static final String NOT_SYSTEM =
      " AND n.nspname <> 'pg_catalog' AND n.nspname <> 'information_schema'"
          + " AND n.nspname NOT LIKE 'pg\\_toast%'";

  private final Catalog catalog;
  private final Output output;
  private final DescribeRelation relation;

  public DescribeCommands(Catalog catalog, Output output) {
    this.catalog = catalog;
    this.output = output;
    this.relation = new DescribeRelation(catalog);
  }

  /// False when the command is not of this family.
  public boolean run(String name, MetaArguments arguments) throws SQLException, ShellException {
    boolean plus = name.indexOf('+') >= 0;
    boolean system = name.indexOf('S') >= 0;
    String plain = name.replace("+", "").replace("S", "");
    if (plain.startsWith("d") && plain.length() > 1 && plain.substring(1).matches("[tivsm]+")) {
      relations(plain.substring(1), arguments.nextName(), system, plus);
      return true;
    }
    if (DefinitionLists.has(plain)) {
      DefinitionLists.print(catalog, plain, arguments.nextName(), system, plus);
      return true;
    }
    switch (plain) {
      case "d" -> d(arguments.nextName(), system, plus);
      case "dn" -> schemas(arguments.nextName(), system, plus);
      case "du", "dg" -> roles(arguments.nextName());
      case "dT" -> types(arguments.nextName(), system);
      case "dx" -> extensions(arguments.nextName(), plus);
      case "l", "list" -> databases(arguments.nextName());
      case "dp", "z" -> privileges(arguments.nextName());
      case "sv" -> view(arguments.require(name));
      case "sf" -> function(arguments.rest());
      default -> {
        return false;
      }
    }
    return true;
  }

  private void d(@Nullable String pattern, boolean system, boolean plus)
      throws SQLException, ShellException {
    if (pattern == null) {
      relations("tvsm", null, system, plus);
      return;
    }
    NamePattern parsed = NamePattern.parse(pattern);
    ResultTable found =
        catalog.query(
            "SELECT c.oid, n.nspname, c.relname, c.relkind FROM pg_catalog.pg_class c"
                + " JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace WHERE true"
                + parsed.conditions(
                    "n.nspname", "c.relname", visible("pg_table_is_visible", "c.oid"))
                + " ORDER BY 2, 3");
    if (found.rows().isEmpty()) {
      throw new ShellException("Did not find any relation named \"" + pattern + "\".");
    }
    for (int row = 0; row < found.rows().size(); row++) {
      catalog.print(
          relation.describe(
              found.value(row, 0, ""),
              found.value(row, 1, "") + "." + found.value(row, 2, ""),
              found.value(row, 3, "").charAt(0),
              plus));
    }
  }

  static String visible(String function, String oid) {
    return "pg_catalog." + function + "(" + oid + ")";
  }

  private void relations(String kinds, @Nullable String pattern, boolean system, boolean plus)
      throws SQLException {
    List<String> relkinds = new ArrayList<>();
    for (int i = 0; i < kinds.length(); i++) {
      switch (kinds.charAt(i)) {
        case 't' -> relkinds.addAll(List.of("'r'", "'p'"));
        case 'v' -> relkinds.add("'v'");
        case 'm' -> relkinds.add("'m'");
        case 's' -> relkinds.add("'S'");
        default -> relkinds.addAll(List.of("'i'", "'I'"));
      }
    }
    boolean indexes = kinds.indexOf('i') >= 0;
    String sql =
        "SELECT n.nspname AS \"Schema\", c.relname AS \"Name\", CASE c.relkind"
            + " WHEN 'r' THEN 'table' WHEN 'v' THEN 'view' WHEN 'm' THEN 'materialized view'"
            + " WHEN 'i' THEN 'index' WHEN 'S' THEN 'sequence' WHEN 'p' THEN 'partitioned table'"
            + " WHEN 'I' THEN 'partitioned index' END AS \"Type\","
            + " pg_catalog.pg_get_userbyid(c.relowner) AS \"Owner\""
            + (indexes ? ", t.relname AS \"Table\"" : "")
            + (plus ? ", pg_catalog.obj_description(c.oid, 'pg_class') AS \"Description\"" : "")
            + " FROM pg_catalog.pg_class c"
            + " LEFT JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace"
            + (indexes
                ? " LEFT JOIN pg_catalog.pg_index i ON i.indexrelid = c.oid"
                    + " LEFT JOIN pg_catalog.pg_class t ON t.oid = i.indrelid"
                : "")
            + " WHERE c.relkind IN ("
            + String.join(",", relkinds)
            + ")"
            + (system || pattern != null ? "" : NOT_SYSTEM)
            + NamePattern.parse(pattern)
                .conditions("n.nspname", "c.relname", visible("pg_table_is_visible", "c.oid"))
            + " ORDER BY 1, 2";
    ResultTable table = catalog.query(sql).titled("List of relations");
    if (table.rows().isEmpty()) {
      output.error(
          pattern == null
              ? "Did not find any relations."
              : "Did not find any relation named \"" + pattern + "\".");
    } else {
      catalog.print(table);
    }
  }

  private void schemas(@Nullable String pattern, boolean system, boolean plus) throws SQLException {
    boolean hidden = !system && pattern == null;
    catalog.print(
        catalog
            .query(
                "SELECT n.nspname AS \"Name\","
                    + " pg_catalog.pg_get_userbyid(n.nspowner) AS \"Owner\""
                    + (plus
                        ? ", pg_catalog.obj_description(n.oid, 'pg_namespace') AS \"Description\""
                        : "")
                    + " FROM pg_catalog.pg_namespace n WHERE true"
                    + (hidden
                        ? " AND n.nspname NOT LIKE 'pg\\_%' AND n.nspname <> 'information_schema'"
                        : "")
                    + NamePattern.parse(pattern).conditions("n.nspname", "n.nspname", "")
                    + " ORDER BY 1")
            .titled("List of schemas"));
  }

  private void roles(@Nullable String pattern) throws SQLException {
    ResultTable roles =
        catalog.query(
            "SELECT r.rolname, r.rolsuper, r.rolinherit, r.rolcreaterole, r.rolcreatedb,"
                + " r.rolcanlogin, r.rolreplication, r.rolbypassrls, r.rolconnlimit,"
                + " r.rolvaliduntil, ARRAY(SELECT b.rolname FROM pg_catalog.pg_auth_members m JOIN"
                + " pg_catalog.pg_roles b ON m.roleid = b.oid WHERE m.member = r.oid) FROM"
                + " pg_catalog.pg_roles r WHERE "
                + (pattern == null ? "r.rolname NOT LIKE 'pg\\_%'" : "true")
                + NamePattern.parse(pattern).conditions("r.rolname", "r.rolname", "")
                + " ORDER BY 1");
    List<List<@Nullable String>> rows = new ArrayList<>();
    for (int i = 0; i < roles.rows().size(); i++) {
      rows.add(List.of(roles.value(i, 0, ""), attributes(roles, i), roles.value(i, 10, "{}")));
    }
    catalog.print(
        new ResultTable(
            "List of roles",
            List.of("Role name", "Attributes", "Member of"),
            Collections.nCopies(3, ResultTable.Kind.TEXT),
            rows,
            List.of()));
  }

  private static String attributes(ResultTable roles, int row) {
    List<String> attributes = new ArrayList<>();
    String[] names = {
      "Superuser",
      "No inheritance",
      "Create role",
      "Create DB",
      "Cannot login",
      "Replication",
      "Bypass RLS"
    };
    boolean[] whenTrue = {true, false, true, true, false, true, true};
    for (int i = 0; i < names.length; i++) {
      if (roles.value(row, i + 1, "f").equals("t") == whenTrue[i]) {
        attributes.add(names[i]);
      }
    }
    List<String> lines = new ArrayList<>();
    if (!attributes.isEmpty()) {
      lines.add(String.join(", ", attributes));
    }
    int limit = Integer.parseInt(roles.value(row, 8, "-1"));
    if (limit >= 0) {
      lines.add(
          limit == 0 ? "No connections" : limit + (limit == 1 ? " connection" : " connections"));
    }
    String validUntil = roles.value(row, 9, "");
    if (!validUntil.isEmpty()) {
      lines.add("Password valid until " + validUntil);
    }
    return String.join("\n", lines);
  }

  private void types(@Nullable String pattern, boolean system) throws SQLException {
    catalog.print(
        catalog
            .query(
                "SELECT n.nspname AS \"Schema\","
                    + " pg_catalog.format_type(t.oid, NULL) AS \"Name\","
                    + " pg_catalog.obj_description(t.oid, 'pg_type') AS \"Description\""
                    + " FROM pg_catalog.pg_type t"
                    + " LEFT JOIN pg_catalog.pg_namespace n ON n.oid = t.typnamespace"
                    + " WHERE t.typrelid = 0 AND t.typelem = 0"
                    + (system || pattern != null ? "" : NOT_SYSTEM)
                    + NamePattern.parse(pattern)
                        .conditions(
                            "n.nspname", "t.typname", visible("pg_type_is_visible", "t.oid"))
                    + " ORDER BY 1, 2")
            .titled("List of data types"));
  }

  private void extensions(@Nullable String pattern, boolean plus) throws SQLException {
    String matching = NamePattern.parse(pattern).conditions("e.extname", "e.extname", "");
    if (plus) {
      extensionObjects(matching);
      return;
    }
    catalog.print(
        catalog
            .query(
                "SELECT e.extname AS \"Name\", e.extversion AS \"Version\", n.nspname AS"
                    + " \"Schema\", pg_catalog.obj_description(e.oid, 'pg_extension') AS"
                    + " \"Description\" FROM pg_catalog.pg_extension e LEFT JOIN"
                    + " pg_catalog.pg_namespace n ON n.oid = e.extnamespace WHERE true"
                    + matching
                    + " ORDER BY 1")
            .titled("List of installed extensions"));
  }

  private void extensionObjects(String matching) throws SQLException {
    catalog.print(
        catalog
            .query(
                "SELECT e.extname AS \"Extension\", pg_catalog.pg_describe_object(d.classid,"
                    + " d.objid, 0) AS \"Object description\" FROM pg_catalog.pg_extension e JOIN"
                    + " pg_catalog.pg_depend d ON d.refobjid = e.oid WHERE d.deptype = 'e' AND"
                    + " d.refclassid = 'pg_catalog.pg_extension'::pg_catalog.regclass"
                    + matching
                    + " ORDER BY 1, 2")
            .titled("Objects in extensions"));
  }

  private void databases(@Nullable String pattern) throws SQLException {
    catalog.print(
        catalog
            .query(
                "SELECT d.datname AS \"Name\","
                    + " pg_catalog.pg_get_userbyid(d.datdba) AS \"Owner\","
                    + " pg_catalog.pg_encoding_to_char(d.encoding) AS \"Encoding\","
                    + " d.datcollate AS \"Collate\", d.datctype AS \"Ctype\""
                    + " FROM pg_catalog.pg_database d WHERE true"
                    + NamePattern.parse(pattern).conditions("d.datname", "d.datname", "")
                    + " ORDER BY 1")
            .titled("List of databases"));
  }

  private void privileges(@Nullable String pattern) throws SQLException {
    catalog.print(
        catalog
            .query(
                "SELECT n.nspname AS \"Schema\", c.relname AS \"Name\","
                    + " CASE c.relkind WHEN 'v' THEN 'view' WHEN 'S' THEN 'sequence'"
                    + " ELSE 'table' END AS \"Type\","
                    + " pg_catalog.array_to_string(c.relacl, E'\\n') AS \"Access privileges\""
                    + " FROM pg_catalog.pg_class c"
                    + " LEFT JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace"
                    + " WHERE c.relkind IN ('r','v','m','S','p')"
                    + (pattern == null ? NOT_SYSTEM : "")
                    + NamePattern.parse(pattern)
                        .conditions(
                            "n.nspname", "c.relname", visible("pg_table_is_visible", "c.oid"))
                    + " ORDER BY 1, 2")
            .titled("Access privileges"));
  }

  private void view(String name) throws SQLException, ShellException {
    ResultTable found =
        catalog.query(
            "SELECT pg_catalog.pg_get_viewdef(o.oid) FROM pg_catalog.pg_class o"
                + " JOIN pg_catalog.pg_namespace n ON n.oid = o.relnamespace"
                + " WHERE o.relkind IN ('v','m')"
                + NamePattern.parse(name)
                    .conditions("n.nspname", "o.relname", visible("pg_table_is_visible", "o.oid")));
    if (found.rows().isEmpty()) {
      throw new ShellException("view \"" + name + "\" does not exist");
    }
    output.message("CREATE OR REPLACE VIEW " + name + " AS\n" + found.value(0, 0, ""));
  }

  /// The server finds the routine: by its name if that is unique, or by its argument types.
  private void function(String signature) throws SQLException, ShellException {
    if (signature.isBlank()) {
      throw new ShellException("function name is required");
    }
    String sql =
        "SELECT pg_catalog.pg_get_functiondef(%s::pg_catalog.%s)"
            .formatted(
                SqlToken.literal(signature.strip()),
                signature.contains("(") ? "regprocedure" : "regproc");
    output.message(catalog.query(sql).value(0, 0, "").stripTrailing());
  }
}
