package io.massifdb.sqlengine.statement.copy;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.cluster.version.ClusterVersion;
import io.massifdb.ddl.Names;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.Effect;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.HistoryAccess;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.TextFormat;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.vector.Batch;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.ResultSink;
import io.massifdb.planner.effects.PlanEffects;
import io.massifdb.sqlengine.execution.PlanExecutor;
import io.massifdb.sqlengine.execution.TableLoad;
import io.massifdb.sqlengine.state.plancache.PlannedStatement;
import io.massifdb.sqlengine.state.plancache.RoutineEffects;
import io.massifdb.sqlengine.transaction.BlockStatus;
import io.massifdb.sqlengine.transaction.CatalogView;
import io.massifdb.sqlengine.transaction.Characteristics;
import io.massifdb.sqlengine.transaction.context.SessionContext;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Utility;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// COPY FROM STDIN and TO STDOUT, as text, CSV or binary.
public final class CopyRunner {
  /// COPY FROM skips a bare byte order mark at the start of its data, so one that begins a value is
  /// quoted or escaped.
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private final SessionContext session;
  private final MessageWriter writer;
  private final BlockStatus status;
  private final Characteristics characteristics;
  private final CatalogView catalogView;
  private final PlanExecutor executor;
  private final ClusterVersion version;

  public CopyRunner(
      SessionContext session,
      MessageWriter writer,
      BlockStatus status,
      Characteristics characteristics,
      CatalogView catalogView,
      PlanExecutor executor,
      ClusterVersion version) {
    this.version = version;
    this.session = session;
    this.writer = writer;
    this.status = status;
    this.characteristics = characteristics;
    this.catalogView = catalogView;
    this.executor = executor;
  }

  /// Begins COPY FROM STDIN: from now on the client sends data.
  public CopyIn begin(Utility.Copy copy, boolean ofPortal) {
    status.ensure();
    if (characteristics.isReadOnly()) {
      throw new SqlException(
          SqlState.READ_ONLY_SQL_TRANSACTION,
          "cannot execute COPY FROM in a read-only transaction");
    }
    TableDescriptor table = table(copy);
    if (table.kind() != TableDescriptor.Kind.TABLE
        && !table.triggers().replaces(Trigger.Event.INSERT)) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE, "cannot copy to view \"" + table.name() + "\"");
    }
    CopyOptions options = CopyOptions.ofInput(copy.options(), writer.encoding());
    CopyIn started =
        load(
            table,
            columns(copy, table),
            options,
            copy.where() == null ? null : condition(copy, table),
            (sql, types) -> authorized(executor.plans().of(sql, types), table),
            !ofPortal && !status.inBlock());
    writer.copyIn(started.width(), options.formatCode());
    return started;
  }

  private PlannedStatement condition(Utility.Copy copy, TableDescriptor table) {
    version.require(FormatFeature.EXCLUDED_ROWS, "COPY ... WHERE");
    List<@Nullable SqlType> types = parameterTypes(writable(table));
    String key =
        "COPY %s FROM STDIN WHERE %s"
            .formatted(
                Names.qualified(table, catalogView.catalog()),
                Objects.requireNonNull(copy.where()).sql());
    PlannedStatement plan =
        executor.plans().ofTree(new ParsedStatement(copy, key, 0, types.size(), List.of()), types);
    executor.requireRights(plan);
    return plan;
  }

  private PlannedStatement authorized(PlannedStatement plan, TableDescriptor table) {
    executor.requireRights(plan);
    if (session.user().rights().isSubjectToPolicies(table)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "COPY FROM not supported with row-level security",
          null,
          "Use INSERT statements instead.");
    }
    return plan;
  }

  /// Begins to load data that the caller passes to the result.
  ///
  /// @param planner plans the INSERT of one row, and checks whatever rights it needs
  /// @param commitsAtEnd whether the transaction commits as soon as the load is finished
  public CopyIn load(
      TableDescriptor table,
      List<ColumnDescriptor> columns,
      CopyOptions options,
      BiFunction<String, List<@Nullable SqlType>, PlannedStatement> planner,
      boolean commitsAtEnd) {
    return load(table, columns, options, null, planner, commitsAtEnd);
  }

  private CopyIn load(
      TableDescriptor table,
      List<ColumnDescriptor> columns,
      CopyOptions options,
      @Nullable PlannedStatement condition,
      BiFunction<String, List<@Nullable SqlType>, PlannedStatement> planner,
      boolean commitsAtEnd) {
    CopyTarget target = CopyTarget.of(table.name(), columns);
    options.requireColumns(target.columns());
    PlannedStatement plan =
        planner.apply(insert(table, columns, CopyRunner::parameter), parameterTypes(columns));
    EvaluationContext evaluation = executor.evaluation(List.of());
    CopyFilter filter = null;
    if (condition != null) {
      List<ColumnDescriptor> all = writable(table);
      filter = new CopyFilter(all, plan, condition, readsTables(condition), evaluation);
      // The further columns get only their defaults, which takes no privilege on them.
      plan = executor.plans().of(insert(table, all, CopyRunner::parameter), parameterTypes(all));
      plan = filter.seesEarlierRows() ? plan.withRowByRowWrites() : plan;
    }
    ColumnDefaults defaults =
        options.defaultString() == null
            ? null
            : new ColumnDefaults(
                columns,
                planner.apply(insert(table, columns, _ -> "DEFAULT"), List.of()),
                evaluation);
    session.progress().beginCopy(table.id(), true);
    return new CopyIn(
        new TableLoad(executor, plan, commitsAtEnd),
        target,
        options,
        defaults,
        filter,
        evaluation,
        writer,
        session.progress());
  }

  private boolean readsTables(PlannedStatement plan) {
    RoutineEffects routines =
        new RoutineEffects(catalogView.catalog(), session.databaseId(), session.searchPath().all());
    return PlanEffects.strongest(plan.plan(), routines).isAtLeast(Effect.TABLES);
  }

  private static String parameter(int place) {
    return "$" + (place + 1);
  }

  private static List<@Nullable SqlType> parameterTypes(List<ColumnDescriptor> columns) {
    return new ArrayList<>(Each.map(columns, it -> it.type().withoutModifiers()));
  }

  private static List<ColumnDescriptor> writable(TableDescriptor table) {
    return table.visibleColumns().stream().filter(column -> !column.isGenerated()).toList();
  }

  private String insert(
      TableDescriptor table, List<ColumnDescriptor> columns, IntFunction<String> value) {
    String head = "INSERT INTO " + Names.qualified(table, catalogView.catalog());
    return columns.isEmpty()
        ? head + " DEFAULT VALUES"
        : "%s (%s) OVERRIDING SYSTEM VALUE VALUES (%s)"
            .formatted(
                head,
                String.join(", ", Each.map(columns, it -> Names.quoted(it.name()))),
                String.join(", ", IntStream.range(0, columns.size()).mapToObj(value).toList()));
  }

  private TableDescriptor table(Utility.Copy copy) {
    return session.searchPath().table(Objects.requireNonNull(copy.table()));
  }

  private static List<ColumnDescriptor> columns(Utility.Copy copy, TableDescriptor table) {
    if (copy.columns().isEmpty()) {
      return writable(table);
    }
    List<ColumnDescriptor> columns = new ArrayList<>();
    for (SqlIdentifier name : copy.columns()) {
      ColumnDescriptor column =
          table.visibleColumns().stream()
              .filter(it -> it.name().equals(name.getSimple()))
              .findFirst()
              .orElseThrow(() ->
                  new SqlException(
                      SqlState.UNDEFINED_COLUMN,
                      "column \"%s\" of relation \"%s\" does not exist"
                          .formatted(name.getSimple(), table.name())));
      if (column.isGenerated()) {
        throw new SqlException(
            SqlState.INVALID_COLUMN_REFERENCE,
            "column \"" + column.name() + "\" is a generated column");
      }
      if (columns.contains(column)) {
        throw new SqlException(
            SqlState.DUPLICATE_COLUMN, "column \"" + column.name() + "\" specified more than once");
      }
      columns.add(column);
    }
    return Collections.unmodifiableList(columns);
  }

  // ---- out

  public void out(Utility.Copy copy) {
    status.ensure();
    CopyOptions options = CopyOptions.ofOutput(copy.options(), writer.encoding());
    String sql = query(copy);
    PlannedStatement plan = executor.plans().of(sql, List.of());
    if (!plan.givesRows()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "COPY query must have a RETURNING clause");
    }
    List<SqlType> types = plan.types();
    List<String> names = plan.columns().stream().map(ResultSink.Column::name).toList();
    options.requireColumns(names);
    executor.requireRights(plan);
    writer.copyOut(types.size(), options.formatCode());
    if (options.binary()) {
      writer.copyData(BinaryCopy.header());
    } else if (options.header()) {
      line(names.stream().map(name -> quoted(name, false, options)).toList(), options);
    }
    EvaluationContext evaluation = executor.evaluation(List.of());
    long[] count = {0};
    long mark = writer.mark();

    executor.forEachBatch(
        plan,
        batch -> count[0] += write(batch, types, names, options, evaluation),
        () -> writer.canRewind(mark),
        () -> {
          var _ = writer.rewind(mark);
          count[0] = 0;
        });
    if (options.binary()) {
      writer.copyData(BinaryCopy.trailer());
    }
    writer.copyDone();
    writer.commandComplete("COPY " + count[0]);
  }

  /// Returns the query whose rows are copied, and begins to show the progress.
  private String query(Utility.Copy copy) {
    if (!copy.querySql().isEmpty()) {
      session.progress().beginCopy(null, false);
      return copy.querySql();
    }
    AsOf clause = copy.asOf();
    if (clause == null) {
      return queryOfTable(copy);
    }
    HistoryAccess.Reader reader = executor.past().of(clause).reader();
    return "(%s AS OF SYSTEM TIME '%s')"
        .formatted(
            executor.past().during(reader, () -> queryOfTable(copy)),
            Instant.ofEpochMilli(reader.millis()));
  }

  private String queryOfTable(Utility.Copy copy) {
    TableDescriptor table = table(copy);
    session.progress().beginCopy(table.id(), false);
    if (table.isMaterializedView() && !table.properties().populated()) {
      throw new SqlException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "cannot copy from unpopulated materialized view \"" + table.name() + "\"")
          .withHint("Use the REFRESH MATERIALIZED VIEW command.");
    }
    if (table.isView()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot copy from view \"" + table.name() + "\"",
          null,
          "Try the COPY (SELECT ...) TO variant.");
    }
    if (table.isPartitioned()) {
      throw new SqlException(
          SqlState.WRONG_OBJECT_TYPE,
          "cannot copy from partitioned table \"" + table.name() + "\"",
          null,
          "Try the COPY (SELECT ...) TO variant.");
    }
    List<String> names =
        columns(copy, table).stream().map(column -> Names.quoted(column.name())).toList();
    return "SELECT "
        + String.join(", ", names)
        + " FROM "
        + Names.ownRows(table, catalogView.catalog());
  }

  private int write(
      Batch batch,
      List<SqlType> types,
      List<String> names,
      CopyOptions options,
      EvaluationContext evaluation) {
    for (int row = 0; row < batch.size(); row++) {
      if (options.binary()) {
        send(BinaryCopy.row(batch, row, types, options.encoding()));
        continue;
      }
      List<String> values = new ArrayList<>();
      for (int column = 0; column < types.size(); column++) {
        Object value = batch.get(row, column);
        boolean force = CopyOptions.includes(options.forceQuote(), names.get(column));
        values.add(
            value == null
                ? options.nullString()
                : quoted(TextFormat.format(value, types.get(column), evaluation), force, options));
      }
      line(values, options);
    }
    session.progress().addTuples(batch.size());
    return batch.size();
  }

  private void line(List<String> values, CopyOptions options) {
    send(
        options.encoding().encode(String.join(String.valueOf(options.delimiter()), values) + "\n"));
  }

  private void send(byte[] row) {
    writer.copyData(row);
    session.progress().addBytes(row.length);
  }

  private static String quoted(String text, boolean force, CopyOptions options) {
    return options.csv() ? csv(text, force, options) : escaped(text, options);
  }

  private static String csv(String text, boolean force, CopyOptions options) {
    boolean needed =
        force
            || text.equals(options.nullString())
            || text.equals("\\.")
            || text.startsWith(BYTE_ORDER_MARK)
            || text.indexOf(options.delimiter()) >= 0
            || text.indexOf(options.quote()) >= 0
            || text.indexOf('\n') >= 0
            || text.indexOf('\r') >= 0;
    if (!needed) {
      return text;
    }
    StringBuilder quoted = new StringBuilder().append(options.quote());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == options.quote() || c == options.escape()) {
        quoted.append(options.escape());
      }
      quoted.append(c);
    }
    return quoted.append(options.quote()).toString();
  }

  private static String escaped(String text, CopyOptions options) {
    StringBuilder escaped = new StringBuilder(text.startsWith(BYTE_ORDER_MARK) ? "\\" : "");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '\\' -> escaped.append("\\\\");
        case '\b' -> escaped.append("\\b");
        case '\f' -> escaped.append("\\f");
        case '\n' -> escaped.append("\\n");
        case '\r' -> escaped.append("\\r");
        case '\t' -> escaped.append("\\t");
        case '\u000b' -> escaped.append("\\v");
        default -> {
          if (c == options.delimiter()) {
            escaped.append('\\');
          }
          escaped.append(c);
        }
      }
    }
    return escaped.toString();
  }
}
