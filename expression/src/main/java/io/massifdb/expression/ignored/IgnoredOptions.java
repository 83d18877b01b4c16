package io.massifdb.expression.ignored;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Judges named options by their value. One that asks for what MassifDB does anyway gets no notice,
/// so that the preamble of `pg_dump` stays quiet.
public final class IgnoredOptions {
  public static final String TABLESPACE = "pg_default";
  public static final String TABLESPACE_HINT =
      "The only tablespace is pg_default. pg_dump and pg_restore have --no-tablespaces.";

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
    // The holder of the parameter refuses an unknown one.
    return notice(
        unless(!StorageParameter.isKnown(name), Ignored.STORAGE_PARAMETER),
        "storage parameter",
        name);
  }

  /// Refuses all tablespaces but the one that exists.
  public static void requireTablespace(String name) {
    if (name.equals("pg_global")) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "only shared relations can be placed in pg_global tablespace");
    }
    if (!name.equals(TABLESPACE)) {
      throw new SqlException(
              SqlState.UNDEFINED_OBJECT, "tablespace \"" + name + "\" does not exist")
          .withHint(TABLESPACE_HINT);
    }
  }

  /// Refuses all access methods for tables but the one that exists.
  public static void requireAccessMethod(String name) {
    if (isOneOf(name, "btree", "hash", "gin", "gist", "spgist", "brin")) {
      throw new SqlException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "access method \"" + name + "\" is not of type TABLE");
    }
    if (!name.equals("heap")) {
      throw new SqlException(
          SqlState.UNDEFINED_OBJECT, "access method \"" + name + "\" does not exist");
    }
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

          default -> {
            PostgresSetting setting = PostgresSetting.find(name);
            yield setting == null ? null : setting.ignored();
          }
        };
    return notice(kind, "parameter", name);
  }

  /// An option of CREATE DATABASE.
  public static Optional<IgnoredNotice> databaseOption(String name, String value) {
    String plain = value.replaceAll("[^A-Za-z0-9]", "");
    if (name.equals("tablespace") && !value.equals("default")) {
      requireTablespace(value);
    }
    if (name.equals("encoding") && !isOneOf(plain, "default", "utf8", "unicode", "6")) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "a database with the encoding \"" + value + "\" is not supported")
          .withHint("Every database is encoded in UTF8. A client can set client_encoding.");
    }
    if (name.equals("strategy") && !isOneOf(value, "default", "wal_log", "file_copy")) {
      throw SqlException.invalidParameter("invalid create database strategy \"" + value + "\"");
    }
    Ignored kind =
        switch (name) {
          case "strategy", "oid", "collation_version" -> Ignored.DATABASE_OPTION;
          default -> null;
        };
    return notice(unless(value.equals("default"), kind), name.toUpperCase(Locale.ROOT), value);
  }

  public static Optional<IgnoredNotice> explainOption(String name, String value) {
    Ignored kind =
        switch (name) {
          case "verbose", "settings", "buffers", "wal", "memory" ->
              unless(isOff(value), Ignored.EXPLAIN_OPTION);
          case "timing" -> unless(!isOff(value), Ignored.EXPLAIN_OPTION);
          default -> null;
        };
    return notice(kind, "EXPLAIN option", name);
  }

  /// The value of a Boolean option of a command, which has fewer spellings than that of a setting.
  ///
  /// @throws SqlException 42601 for any other value
  public static boolean isOn(String option, String value) {
    if (!isOneOf(value, "true", "on", "1", "false", "off", "0")) {
      throw new SqlException(SqlState.SYNTAX_ERROR, option + " requires a Boolean value");
    }
    return !isOff(value);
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
