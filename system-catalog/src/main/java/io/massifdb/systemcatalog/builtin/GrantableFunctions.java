package io.massifdb.systemcatalog.builtin;

import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.call.Extension;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.FunctionLibrary;
import io.massifdb.expression.registry.PostgresListing;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.systemcatalog.builtin.FunctionCatalog.Entry;
import io.massifdb.systemcatalog.listing.ResourceLines;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tells on which functions of `pg_catalog` EXECUTE can be enforced. In PostgreSQL that privilege
/// also guards the operators, casts and system views that call a function, but ours call none.
public final class GrantableFunctions {
  /// With those that begin with `pg_stat_get_`, they give PostgreSQL's system views their contents.
  private static final Set<String> OF_VIEWS =
      Set.of(
          "pg_available_extension_versions",
          "pg_available_extensions",
          "pg_cursor",
          "pg_get_expr",
          "pg_get_indexdef",
          "pg_get_publication_tables",
          "pg_get_replication_slots",
          "pg_get_ruledef",
          "pg_get_triggerdef",
          "pg_get_userbyid",
          "pg_get_viewdef",
          "pg_get_wait_events",
          "pg_lock_status",
          "pg_prepared_statement",
          "pg_prepared_xact",
          "pg_sequence_last_value",
          "pg_show_all_settings",
          "pg_stat_statements",
          "pg_stat_statements_info",
          "pg_timezone_abbrevs",
          "pg_timezone_names");

  /// The binder turns these into other expressions.
  private static final Set<String> REWRITTEN =
      Set.of("int2send", "int4send", "int8send", "uuid_send", "nullif");

  private static final Set<Long> OF_OPERATORS_AND_CASTS =
      Stream.concat(
              PostgresListing.operators().stream().map(PostgresListing.Operator::function),
              ResourceLines.of("pg_cast.txt").stream()
                  .map(line -> Long.valueOf(line.split("\t", -1)[3])))
          .collect(Collectors.toUnmodifiableSet());

  /// The oids that `pg_proc` lists in any version.
  private static final Set<Long> LISTED =
      Stream.of(PostgresVersion.values())
          .flatMap(it -> FunctionCatalog.of(it).functions().stream())
          .map(Entry::oid)
          .collect(Collectors.toUnmodifiableSet());

  private GrantableFunctions() {}

  /// The functions of this name that PostgreSQL or the library has, without those of extensions.
  public static List<Entry> named(String name) {
    // A function may keep its oid and take other arguments in a later version.
    Map<List<Long>, Entry> byArguments = new LinkedHashMap<>();
    for (PostgresVersion version : List.of(PostgresVersion.values()).reversed()) {
      for (Entry entry : FunctionCatalog.of(version).named(name)) {
        if (entry.function() == null || Extension.of(entry.function()) == null) {
          byArguments.merge(
              entry.arguments(), entry, (known, other) -> known.function() == null ? other : known);
        }
      }
    }
    return List.copyOf(byArguments.values());
  }

  /// Whether nothing here does the work of PostgreSQL's function.
  public static boolean isMissing(Entry entry) {
    return !LISTED.contains(entry.oid()) && !isCalledUnnamed(entry);
  }

  private static boolean isCalledUnnamed(Entry entry) {
    return OF_OPERATORS_AND_CASTS.contains(entry.oid())
        || isOfView(entry.name())
        || (entry.result() == TypeKind.TRIGGER.oid() && !entry.name().startsWith("RI_"));
  }

  public static boolean isOfView(String name) {
    return OF_VIEWS.contains(name) || name.startsWith("pg_stat_get_");
  }

  /// The functions of the library that take the entry's privileges; empty if those cannot be
  /// enforced. The library's own overloads follow PostgreSQL's, or a call could use them instead.
  public static List<Function> of(Entry entry) {
    List<Entry> namesakes = named(entry.name());
    // A function that has gained arguments since version 15 is still the same.
    Function function =
        Stream.concat(Stream.of(entry), namesakes.stream())
            .filter(it -> it.oid() == entry.oid())
            .flatMap(it -> Stream.ofNullable(it.function()))
            .findFirst()
            .orElse(null);
    List<Entry> others =
        Each.filter(namesakes, it -> it.oid() != entry.oid() && !isVariant(it, entry, function));
    if (function == null
        || !entry.kind().equals("f")
        || isCalledUnnamed(entry)
        || REWRITTEN.contains(entry.name())
        || Each.any(others, it -> function.equals(it.function()))) {
      return List.of();
    }
    return !isOfPostgres(entry)
        ? List.of(function)
        : Each.filter(
            FunctionLibrary.functions(entry.name()),
            each ->
                Extension.of(each) == null
                    && !Each.any(others, it -> isOfPostgres(it) && each.equals(it.function())));
  }

  /// Whether both are one function of the library, with and without its optional arguments.
  private static boolean isVariant(Entry one, Entry other, @Nullable Function function) {
    return function != null
        && function.equals(one.function())
        && one.arguments().size() != other.arguments().size();
  }

  private static boolean isOfPostgres(Entry entry) {
    return Each.any(PostgresListing.functions(entry.name()), it -> it.oid() == entry.oid());
  }

  public static List<Function> all() {
    return FunctionLibrary.functions().stream()
        .map(Function::name)
        .distinct()
        .flatMap(it -> named(it).stream())
        .flatMap(it -> of(it).stream())
        .distinct()
        .toList();
  }
}
