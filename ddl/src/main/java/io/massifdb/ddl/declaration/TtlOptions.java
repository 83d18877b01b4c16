package io.massifdb.ddl.declaration;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.cluster.schedule.Recurrence;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.QueryExpr;
import io.massifdb.sqlfrontend.tree.Trees;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The storage parameters of row-level TTL, which have CockroachDB's names. A wrong one is an
/// error, since rows are deleted by them.
public final class TtlOptions {
  private static final String HINT_OF_EXPIRE_AFTER =
      "Add a column such as expires_at timestamptz DEFAULT now() + interval '30 days', and set"
          + " ttl_expiration_expression = 'expires_at'.";

  private static final int SELECT_BATCH_MAX = 100_000;
  private static final int DELETE_BATCH_MAX = 10_000;

  private TtlOptions() {}

  /// Applies the parameters to the table that the change creates, if it creates one.
  ///
  /// @param context the context before the change
  static SchemaChange ofNew(SchemaChange change, Map<String, String> options, DdlContext context) {
    SchemaChange result = change;
    for (TableDescriptor table : change.catalog().tablesChangedSince(context.catalog())) {
      if (context.catalog().table(table.id()).isEmpty()) {
        result = alter(result, table.id(), options, false, context);
      }
    }
    return result;
  }

  /// Applies SET or RESET to a table as the change has left it.
  static SchemaChange alter(
      SchemaChange change,
      long tableId,
      Map<String, String> options,
      boolean reset,
      DdlContext before) {
    Map<String, String> own = new LinkedHashMap<>(options);
    own.keySet().removeIf(it -> !StorageParameter.isOfTtl(it));
    if (own.isEmpty()) {
      return change;
    }
    DdlContext context = before.with(change.catalog());
    TableDescriptor table = context.catalog().table(tableId).orElseThrow();
    requireFit(table, context);
    RowTtl ttl = reset ? afterReset(table.ttl(), own.keySet()) : afterSet(table, own, context);
    SchemaChange stored = change.then(TableDeclarations.stored(table, table.withTtl(ttl), context));
    // A dump turns notices off.
    return !reset && table.ttl() == null && own.containsKey(RowTtl.PAUSE_ON_RESTORE)
        ? stored.with(
            new SchemaChange.Notice(
                SqlState.WARNING.code(), pausedRemark(table, context.catalog())))
        : stored;
  }

  /// Tells a user that a TTL was paused without being asked for, and how to start it.
  public static String pausedRemark(TableDescriptor table, CatalogSnapshot catalog) {
    String name =
        Quoting.identifier(catalog.schema(table.schemaId()).orElseThrow().name())
            + "."
            + Quoting.identifier(table.name());
    return "the TTL of table %s is paused: ALTER TABLE %s RESET (ttl_pause) starts it"
        .formatted(name, name);
  }

  /// Returns the tables above, at or below this one whose TTL is not paused.
  public static List<TableDescriptor> runningOver(long tableId, CatalogSnapshot catalog) {
    return catalog.table(tableId).stream()
        .flatMap(it -> PartitionTree.relatives(catalog, it).stream())
        .filter(it -> it.ttl() != null && !it.ttl().isPaused())
        .toList();
  }

  private static void requireFit(TableDescriptor table, DdlContext context) {
    String schema = context.catalog().schema(table.schemaId()).orElseThrow().name();
    if (table.isMaterializedView() || CatalogNames.isTemporary(schema)) {
      throw new SqlException(
              SqlState.WRONG_OBJECT_TYPE, "\"" + table.name() + "\" cannot have a TTL")
          .withDetail("The rows of temporary tables and materialized views do not expire.");
    }
    TableDescriptor holder = PartitionTree.ttlHolder(context.catalog(), table).orElse(table);
    if (holder.id() != table.id()) {
      throw nested(table, holder).withHint("Alter \"" + holder.name() + "\" instead.");
    }
  }

  /// Refuses a TTL below another one. A user would take it for an exception to the upper one, which
  /// would still delete the rows.
  public static void requireNotNested(TableDescriptor table, CatalogSnapshot catalog) {
    TableDescriptor holder = PartitionTree.ttlHolder(catalog, table).orElse(null);
    if (holder != null) {
      for (TableDescriptor below : PartitionTree.subtree(catalog, table)) {
        if (below.ttl() != null && below.id() != holder.id()) {
          throw nested(below, holder).withHint("Remove one of the two with RESET (ttl).");
        }
      }
    }
  }

  private static SqlException nested(TableDescriptor partition, TableDescriptor holder) {
    return new SqlException(
        SqlState.INVALID_TABLE_DEFINITION,
        "partition \"%s\" cannot have a TTL of its own beside that of \"%s\""
            .formatted(partition.name(), holder.name()));
  }

  private static @Nullable RowTtl afterReset(@Nullable RowTtl old, Set<String> names) {
    names.forEach(TtlOptions::requireKnown);
    return old == null || names.contains(RowTtl.SWITCH) || names.contains(RowTtl.EXPRESSION)
        ? null
        : new RowTtl(old.expressionSql(), old.options().without(names));
  }

  private static RowTtl afterSet(
      TableDescriptor table, Map<String, String> given, DdlContext context) {
    given.keySet().forEach(TtlOptions::requireKnown);
    Map<String, String> options = new LinkedHashMap<>();
    given.forEach((name, value) -> {
      switch (name) {
        case RowTtl.EXPRESSION -> {}
        case RowTtl.SWITCH ->
            requireOn(name, value, "RESET (ttl) removes the TTL, and ttl_pause = true pauses it.");
        case RowTtl.PAUSE_ON_RESTORE ->
            requireOn(name, value, "Leave the parameter out to create a TTL that starts at once.");
        default -> options.put(name, normal(name, value));
      }
    });
    RowTtl old = table.ttl();
    String written = given.get(RowTtl.EXPRESSION);
    if (old != null) {
      return new RowTtl(
          written == null ? old.expressionSql() : stored(written, table, context),
          old.options().with(options));
    }
    if (written == null) {
      throw new SqlException(
              SqlState.INVALID_PARAMETER_VALUE,
              "parameter \"%s\" requires \"%s\""
                  .formatted(given.keySet().iterator().next(), RowTtl.EXPRESSION))
          .withDetail("Table \"" + table.name() + "\" has no TTL.");
    }
    RowTtl ttl = new RowTtl(stored(written, table, context), OptionList.NONE.with(options));
    return given.containsKey(RowTtl.PAUSE_ON_RESTORE) ? ttl.paused() : ttl;
  }

  private static void requireKnown(String name) {
    switch (name) {
      case RowTtl.SWITCH,
          RowTtl.EXPRESSION,
          RowTtl.CRON,
          RowTtl.PAUSE,
          RowTtl.PAUSE_ON_RESTORE,
          RowTtl.SELECT_BATCH_SIZE,
          RowTtl.DELETE_BATCH_SIZE,
          RowTtl.SELECT_RATE_LIMIT,
          RowTtl.DELETE_RATE_LIMIT -> {}
      case "ttl_expire_after", "ttl_automatic_column" ->
          throw unsupported(name).withHint(HINT_OF_EXPIRE_AFTER);
      case "ttl_row_stats_poll_interval", "ttl_label_metrics" ->
          throw unsupported(name)
              .withHint("massif_internal.massif_row_ttl has each table's figures.");
      case "ttl_disable_changefeed_replication" ->
          throw unsupported(name).withDetail("Change streams always send the deletes of a TTL.");
      case "ttl_range_concurrency" -> throw unsupported(name);
      default -> throw SqlException.invalidParameter("unrecognized parameter \"" + name + "\"");
    }
  }

  private static SqlException unsupported(String name) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, "parameter \"" + name + "\" is not supported");
  }

  private static void requireOn(String name, String value, String hint) {
    if (!StorageParameter.truth(name, value)) {
      throw SqlException.invalidParameter("parameter \"" + name + "\" cannot be turned off")
          .withHint(hint);
    }
  }

  private static String normal(String name, String value) {
    return switch (name) {
      case RowTtl.PAUSE -> Boolean.toString(StorageParameter.truth(name, value));
      case RowTtl.CRON -> {
        var _ = Recurrence.parse(value);
        yield value.strip();
      }
      case RowTtl.SELECT_BATCH_SIZE -> integer(name, value, 1, SELECT_BATCH_MAX);
      case RowTtl.DELETE_BATCH_SIZE -> integer(name, value, 1, DELETE_BATCH_MAX);
      default -> integer(name, value, 0, Integer.MAX_VALUE);
    };
  }

  private static String integer(String name, String value, int minimum, int maximum) {
    String digits = value.strip();
    long number = digits.matches("\\d{1,10}") ? Long.parseLong(digits) : -1;
    if (number < minimum || number > maximum) {
      throw SqlException.invalidParameter(
              "invalid value for integer option \"%s\": %s".formatted(name, value))
          .withDetail("Valid values are between \"%d\" and \"%d\".".formatted(minimum, maximum));
    }
    return Long.toString(number);
  }

  /// The type and the volatility are checked once the expression can be planned.
  private static String stored(String written, TableDescriptor table, DdlContext context) {
    try {
      if (Trees.any(SqlParser.parseExpression(written).node(), QueryExpr.class::isInstance)) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "cannot use subquery in " + RowTtl.EXPRESSION);
      }
    } catch (SqlException e) {
      // A position would count from the parameter's value, and not from the statement.
      throw e.withPosition(0);
    }
    String sql = context.deparser().stored(new Definition(table, Definition.Kind.TTL, 0, written));
    if (sql.contains(StoredText.OWN_ROW)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "cannot use the whole row or a system column in " + RowTtl.EXPRESSION);
    }
    return sql;
  }
}
