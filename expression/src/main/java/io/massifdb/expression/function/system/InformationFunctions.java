package io.massifdb.expression.function.system;

import static io.massifdb.expression.function.Arguments.array;
import static io.massifdb.expression.function.Arguments.integer;
import static io.massifdb.expression.function.Arguments.text;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Function.Flag;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.value.ArrayValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The system information functions: privilege inquiries, object addresses, and the functions
/// behind system views. Most of their code is behind the catalog's port.
public final class InformationFunctions {
  private static final List<String> OF_CATALOG =
      List.of(
          "has_column_privilege(name,text,int2,text) bool",
          "has_column_privilege(oid,text,int2,text) bool",
          "has_column_privilege(oid,text,text,text) bool",
          "has_column_privilege(oid,oid,int2,text) bool",
          "has_column_privilege(oid,oid,text,text) bool",
          "has_parameter_privilege(text,text) bool",
          "has_parameter_privilege(name,text,text) bool",
          "has_parameter_privilege(oid,text,text) bool",
          "pg_has_role(oid,name,text) bool",
          "pg_has_role(oid,oid,text) bool",
          "makeaclitem(oid,oid,text,bool) aclitem",
          "pg_describe_object(oid,oid,int4) text",
          "pg_identify_object(oid,oid,int4) record",
          "pg_identify_object_as_address(oid,oid,int4) record",
          "pg_get_object_address(text,text[],text[]) record",
          "pg_get_function_arg_default(oid,int4) text",
          "pg_filenode_relation(oid,oid) regclass",
          "pg_tablespace_size(name) int8");

  private static final List<String> OF_CATALOG_18 =
      List.of(
          "has_largeobject_privilege(oid,text) bool",
          "has_largeobject_privilege(name,oid,text) bool",
          "has_largeobject_privilege(oid,oid,text) bool",
          "pg_basetype(regtype) regtype",
          "pg_get_acl(oid,oid,int4) aclitem[]",
          "pg_get_sequence_data(regclass) record",
          "to_regtypemod(text) int4");

  private static final List<String> OF_VIEWS =
      List.of(
          "pg_available_extension_versions",
          "pg_available_extensions",
          "pg_cursor",
          "pg_get_replication_slots",
          "pg_lock_status",
          "pg_prepared_statement",
          "pg_show_all_settings",
          "pg_timezone_abbrevs");

  /// The most bytes of a character, for each of PostgreSQL's encodings in the order of its numbers.
  private static final String ENCODING_WIDTHS = "13334344" + "1".repeat(27) + "2222432";

  /// The groups are the grantee, the privileges and the grantor.
  private static final Pattern ACL_ITEM =
      Pattern.compile("((?:\"[^\"]*+\")++|[^=]*+)=([a-zA-Z*]*+)/(.*)");

  private InformationFunctions() {}

  public static void register(FunctionRegistry registry) {
    List<String> signatures = new ArrayList<>(OF_CATALOG);
    for (String kind : List.of("language", "tablespace", "server", "foreign_data_wrapper")) {
      for (String role : List.of("", "name,", "oid,")) {
        for (String object : List.of("text", "oid")) {
          signatures.add("has_%s_privilege(%s%s,text) bool".formatted(kind, role, object));
        }
      }
    }
    signatures.forEach(it -> registerOfCatalog(registry, it));
    OF_CATALOG_18.forEach(it -> registerOfCatalog(registry, it).newerThan15());
    OF_VIEWS.forEach(name -> registerOfView(registry, name));
    registerOfView(registry, "pg_get_wait_events").newerThan15();
    registry
        .rows(
            "pg_tablespace_databases(oid) oid",
            (a, site) ->
                site.context().catalog().rows("pg_tablespace_databases", List.of(a)).stream()
                    .map(it -> it.values().getFirst())
                    .iterator())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
    registry
        .rows(
            "pg_get_publication_tables" + FunctionRegistry.VARIADIC + "(text[]) record",
            (a, site) ->
                site.context().catalog().rows("pg_get_publication_tables", List.of(a)).iterator())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY)
        .newerThan15();
    registerFacts(registry);
    EventTriggerFunctions.register(registry);
    registry.strict(
        "@>(aclitem[],aclitem) bool", (a, _) -> aclContains(array(a, 0), item(text(a, 1))));
  }

  private static FunctionRegistry.Entry registerOfCatalog(
      FunctionRegistry registry, String signature) {
    String name = signature.substring(0, signature.indexOf('('));
    return registry
        .strict(
            signature, (a, site) -> site.context().catalog().call(name, Arrays.asList(a.clone())))
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  private static FunctionRegistry.Entry registerOfView(FunctionRegistry registry, String name) {
    return registry
        .rows(
            name + "() record",
            (_, site) -> site.context().catalog().rows(name, List.of()).iterator())
        .with(Flag.STABLE, Flag.GATEWAY_ONLY);
  }

  private static void registerFacts(FunctionRegistry registry) {
    registry.strict(
        "pg_encoding_max_length(int4) int4",
        (a, _) ->
            integer(a, 0) < 0 || integer(a, 0) >= ENCODING_WIDTHS.length()
                ? null
                : (Long) (long) (ENCODING_WIDTHS.charAt((int) integer(a, 0)) - '0'));
    // The store compresses blocks, and never a single value.
    registry.strict("pg_column_compression(any) text", (_, _) -> null).with(Flag.STABLE);
    // No value is stored apart from its row.
    registry
        .strict("pg_column_toast_chunk_id(any) oid", (_, _) -> null)
        .with(Flag.STABLE)
        .newerThan15();
    registry.strict("pg_numa_available() bool", (_, _) -> false).with(Flag.STABLE).newerThan15();
    registry.strict("pg_jit_available() bool", (_, _) -> false).with(Flag.VOLATILE);
  }

  /// Whether one item gives the same grantee all that another does, from the same grantor.
  private static boolean aclContains(ArrayValue items, MatchResult wanted) {
    if (items.dimensions().size() != 1) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE, "ACL arrays must be one-dimensional");
    }
    if (items.values().stream().anyMatch(it -> it == null)) {
      throw new SqlException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "ACL arrays must not contain null values");
    }
    return items.values().stream()
        .map(it -> item(String.valueOf(it)))
        .anyMatch(it ->
            it.group(1).equals(wanted.group(1))
                && it.group(3).equals(wanted.group(3))
                && Arrays.stream(wanted.group(2).split("(?=[^*])", -1))
                    .allMatch(it.group(2)::contains));
  }

  private static MatchResult item(String text) {
    Matcher item = ACL_ITEM.matcher(text);
    if (!item.matches()) {
      throw new SqlException(
          SqlState.INVALID_TEXT_REPRESENTATION,
          "invalid input syntax for type aclitem: \"" + text + "\"");
    }
    return item;
  }
}
