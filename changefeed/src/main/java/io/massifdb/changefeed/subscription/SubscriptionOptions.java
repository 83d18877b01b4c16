package io.massifdb.changefeed.subscription;

import static java.util.Objects.requireNonNull;

import io.massifdb.changefeed.pgoutput.OutputOptions;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.value.Lsns;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.systemcatalog.state.SubscriptionStatus;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The options of one statement on a subscription, checked as PostgreSQL checks them.
final class SubscriptionOptions {
  static final Set<String> OF_SET =
      Set.of(
          "slot_name",
          "synchronous_commit",
          "binary",
          "streaming",
          "disable_on_error",
          "two_phase",
          "origin",
          "password_required",
          "run_as_owner",
          "failover");
  static final Set<String> OF_CREATE =
      Stream.concat(OF_SET.stream(), Stream.of("connect", "enabled", "create_slot", "copy_data"))
          .collect(Collectors.toUnmodifiableSet());

  private static final Set<String> COMMIT_LEVELS =
      Set.of(
          "on",
          "off",
          "local",
          "remote_write",
          "remote_apply",
          "true",
          "false",
          "yes",
          "no",
          "1",
          "0");

  private final Map<String, String> given;

  SubscriptionOptions(Map<String, String> given, Set<String> known) {
    this.given = given;
    for (String name : given.keySet()) {
      if (!known.contains(name)) {
        throw syntax("unrecognized subscription parameter: \"" + name + "\"");
      }
    }
  }

  boolean flag(String name, boolean otherwise) {
    String value = given.get(name);
    return value == null ? otherwise : OutputOptions.isOn(name, value);
  }

  /// Returns the options of a subscription with the given ones changed.
  SubscriptionStatus.Options over(SubscriptionStatus.Options old) {
    for (String option : List.of("two_phase", "run_as_owner")) {
      if (flag(option, false)) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "subscriptions with " + option + " are not supported");
      }
    }
    String slot = given.getOrDefault("slot_name", old.slot());
    if (given.containsKey("slot_name")) {
      slot = "none".equals(slot) ? null : validSlot(requireNonNull(slot));
    }
    String level = given.getOrDefault("synchronous_commit", old.synchronousCommit());
    if (!COMMIT_LEVELS.contains(level.toLowerCase(Locale.ROOT))) {
      throw SqlException.invalidParameter(
          "invalid value for parameter \"synchronous_commit\": \"" + level + "\"");
    }
    return new SubscriptionStatus.Options(
        slot,
        flag("binary", old.binary()),
        streams(old.streaming()),
        level,
        flag("disable_on_error", old.disableOnError()),
        over(old.additions()));
  }

  private SubscriptionStatus.Additions over(SubscriptionStatus.Additions old) {
    String origin = given.get("origin");
    return new SubscriptionStatus.Additions(
        given.containsKey("streaming") ? isParallel() : old.parallel(),
        origin == null ? old.localOnly() : OutputOptions.isLocalOnly(origin),
        flag("password_required", old.passwordRequired()),
        flag("failover", old.failover()));
  }

  boolean has(String name) {
    return given.containsKey(name);
  }

  private boolean isParallel() {
    return "parallel".equalsIgnoreCase(given.get("streaming"));
  }

  private boolean streams(boolean otherwise) {
    return isParallel() || flag("streaming", otherwise);
  }

  private static String validSlot(String name) {
    if (name.length() > 63) {
      throw new SqlException(
          SqlState.NAME_TOO_LONG, "replication slot name \"" + name + "\" is too long");
    }
    if (!name.matches("[a-z0-9_]+")) {
      throw new SqlException(
          SqlState.INVALID_NAME,
          "replication slot name \"%s\" %s"
              .formatted(name, name.isEmpty() ? "is too short" : "contains invalid character"),
          null,
          "Replication slot names may only contain lower case letters, numbers, and the underscore"
              + " character.");
    }
    return name;
  }

  /// Refuses the options of CREATE SUBSCRIPTION that contradict each other.
  void requireConsistent(boolean hasSlot) {
    boolean connects = flag("connect", true);
    for (String option : List.of("enabled", "create_slot", "copy_data")) {
      if (!connects && flag(option, false)) {
        throw exclusive("connect = false", option);
      }
    }
    for (String option : List.of("enabled", "create_slot")) {
      if (!hasSlot && flag(option, connects)) {
        throw given.containsKey(option)
            ? exclusive("slot_name = NONE", option)
            : syntax("subscription with slot_name = NONE must also set " + option + " = false");
      }
    }
  }

  /// Tells the client of the options that change nothing here.
  void noteIgnored(ResultSink results) {
    if (streams(false)) {
      results.notice(
          "NOTICE",
          "00000",
          "subscription option streaming has no effect",
          "The publisher sends each transaction after its commit.");
    }
    if (given.containsKey("synchronous_commit")) {
      results.notice(
          "NOTICE",
          "00000",
          "subscription option synchronous_commit has no effect",
          "Every commit is durable on a majority of replicas before it is confirmed.");
    }
  }

  /// Returns the position of SKIP; 0 for NONE.
  long lsn() {
    String text = given.getOrDefault("lsn", "none");
    long lsn = text.equals("none") ? 0 : Lsns.parse(text);
    if (lsn == 0 && !text.equals("none")) {
      throw SqlException.invalidParameter("invalid WAL location (LSN): " + text);
    }
    return lsn;
  }

  private static SqlException exclusive(String one, String other) {
    return syntax("%s and %s = true are mutually exclusive options".formatted(one, other));
  }

  private static SqlException syntax(String message) {
    return new SqlException(SqlState.SYNTAX_ERROR, message);
  }
}
