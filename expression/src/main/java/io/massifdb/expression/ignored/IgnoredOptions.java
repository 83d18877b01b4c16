package io.massifdb.expression.ignored;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Judges named options by their value. One that asks for what MassifDB does anyway gets no notice,
/// so that the preamble of `pg_dump` stays quiet.
public final class IgnoredOptions {
  private static final Set<String> OFF = Set.of("off", "false", "no", "0", "f", "n");

  private IgnoredOptions() {}

  /// An option in the WITH clause of a table, an index or a key.
  public static Optional<IgnoredNotice> storageParameter(String name, String value) {
    if (name.equals("oids") && isOff(value)) {
      return Optional.empty();
    }
    if (name.equals("m") || name.equals("ef_construction")) {
      return notice(Ignored.GRAPH_OPTION, "storage parameter", name);
    }
    if (name.equals(StorageParameter.MAX_CELL_SIZE) || name.equals(StorageParameter.LISTS)) {
      return Optional.empty();
    }
    boolean known = StorageParameter.isKnown(name);
    return Optional.of(
        (known ? Ignored.STORAGE_PARAMETER : Ignored.UNKNOWN_OPTION).of("storage parameter", name));
  }

  public static Optional<IgnoredNotice> tablespace(String name) {
    return notice(unless(isOneOf(name, "", "pg_default"), Ignored.TABLESPACE), "tablespace", name);
  }

  public static Optional<IgnoredNotice> accessMethod(String name) {
    return notice(unless(name.equals("heap"), Ignored.ACCESS_METHOD), "access method", name);
  }

  /// A run-time setting, however it is set.
  public static Optional<IgnoredNotice> setting(String name, String value) {
    Ignored kind =
        switch (name.toLowerCase(Locale.ROOT)) {
          case "enable_seqscan",
              "enable_indexonlyscan",
              "enable_bitmapscan",
              "enable_sort",
              "enable_hashagg",
              "enable_nestloop",
              "geqo" ->
              Ignored.PLANNER_SETTING;
          case "jit", "synchronize_seqscans" -> unless(isOff(value), Ignored.PLANNER_SETTING);
          case "synchronous_commit" ->
              unless(isOneOf(value, "on", "true", "yes", "1"), Ignored.SYNCHRONOUS_COMMIT);

          case "default_tablespace" -> unless(tablespace(value).isEmpty(), Ignored.TABLESPACE);
          case "default_table_access_method" ->
              unless(accessMethod(value).isEmpty(), Ignored.ACCESS_METHOD);
          case "range_split_bytes" -> Ignored.NODE_SETTING;
          case "temp_tablespaces" -> unless(tablespace(value).isEmpty(), Ignored.TABLESPACE);
          default -> {
            PostgresSetting setting = PostgresSetting.find(name);
            if (setting != null) {
              yield setting.ignored();
            }
            // Any other name with a dot is a setting of the application's own.
            yield unless(!name.matches("(?is)(hnsw|ivfflat)\\..*"), Ignored.UNKNOWN_OPTION);
          }
        };
    return notice(kind, "parameter", name);
  }

  /// An option of CREATE DATABASE.
  public static Optional<IgnoredNotice> databaseOption(String name, String value) {
    String plain = value.replaceAll("[^A-Za-z0-9]", "");
    Ignored kind =
        switch (name) {
          case "encoding" -> unless(isOneOf(plain, "utf8", "unicode", "6"), Ignored.ENCODING);
          case "lc_collate" -> unless(isOneOf(plain, "c", "posix", "cutf8"), Ignored.LOCALE);
          case "locale", "lc_ctype", "builtin_locale" ->
              unless(isOneOf(plain, "cutf8"), Ignored.LOCALE);
          case "locale_provider" -> unless(isOneOf(value, "libc", "builtin"), Ignored.LOCALE);
          case "icu_locale", "collation_version" -> Ignored.LOCALE;
          case "tablespace" -> unless(tablespace(value).isEmpty(), Ignored.TABLESPACE);
          case "strategy", "oid" -> Ignored.DATABASE_OPTION;
          default -> null;
        };
    return notice(unless(value.equals("default"), kind), name.toUpperCase(Locale.ROOT), value);
  }

  public static Optional<IgnoredNotice> explainOption(String name, String value) {
    Ignored kind =
        switch (name) {
          case "verbose", "settings", "buffers", "wal" ->
              unless(isOff(value), Ignored.EXPLAIN_OPTION);
          case "timing" -> unless(!isOff(value), Ignored.EXPLAIN_OPTION);
          default -> null;
        };
    return notice(kind, "EXPLAIN option", name);
  }

  public static boolean isOff(String value) {
    return OFF.contains(value.toLowerCase(Locale.ROOT));
  }

  private static boolean isOneOf(String value, String... words) {
    return Set.of(words).contains(value.toLowerCase(Locale.ROOT));
  }

  private static @Nullable Ignored unless(boolean honoured, @Nullable Ignored kind) {
    return honoured ? null : kind;
  }

  private static Optional<IgnoredNotice> notice(@Nullable Ignored kind, String noun, String name) {
    return kind == null ? Optional.empty() : Optional.of(kind.of(noun, name));
  }
}
