package io.massifdb.sqlengine.session;

import io.massifdb.catalog.privilege.Rights;
import io.massifdb.ddl.UpkeepTargets;
import io.massifdb.ddl.job.SchemaJob;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.text.TextParser;
import io.massifdb.expression.type.SqlType;
import io.massifdb.pgwire.MessageWriter;
import io.massifdb.pgwire.MessageWriter.Column;
import io.massifdb.sqlengine.authorization.Authorizer;
import io.massifdb.sqlengine.constraint.CheckTableCommand;
import io.massifdb.sqlengine.copy.CopyRunner;
import io.massifdb.sqlengine.cursor.Portal;
import io.massifdb.sqlengine.explain.ExplainText;
import io.massifdb.sqlengine.explain.Explainer;
import io.massifdb.sqlengine.notification.NotificationRequests;
import io.massifdb.sqlengine.prepared.Arguments;
import io.massifdb.sqlengine.prepared.PreparedStatement;
import io.massifdb.sqlengine.schemachange.DdlContexts;
import io.massifdb.sqlengine.settings.SessionSettings;
import io.massifdb.sqlengine.settings.SettingDefinition;
import io.massifdb.sqlengine.statistics.AnalyzeCommand;
import io.massifdb.sqlengine.transaction.SessionTransaction;
import io.massifdb.sqlengine.transaction.TableLocks;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.Statement;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.jspecify.annotations.Nullable;

/** Statements about transactions, settings and other statements. */
final class CommandRunner {
  private final Session session;
  private final SqlServices services;
  private final MessageWriter writer;
  private final SessionTransaction transaction;
  private final StatementRunner statements;
  private final DdlContexts contexts;

  /** Whether the running command describes its rows itself: only in a simple query. */
  private boolean describeRows;

  private Arguments arguments = Arguments.NONE;

  CommandRunner(
      Session session,
      SqlServices services,
      MessageWriter writer,
      SessionTransaction transaction,
      StatementRunner statements,
      DdlContexts contexts) {
    this.contexts = contexts;
    this.session = session;
    this.services = services;
    this.writer = writer;
    this.transaction = transaction;
    this.statements = statements;
  }

  /** {@code describeRows}: no Describe message goes before, the answer tells its columns itself. */
  void run(ParsedStatement parsed, Arguments arguments, boolean describeRows) {
    this.arguments = arguments;
    this.describeRows = describeRows;
    run(parsed);
  }

  private void run(ParsedStatement parsed) {
    contexts.authorize(parsed.statement());
    switch (parsed.statement()) {
      case Statement.Begin begin -> begin(begin, parsed.asOf());
      case Statement.Commit(boolean chain) -> end(/* commit= */ true, chain);
      case Statement.Rollback(boolean chain) -> end(/* commit= */ false, chain);
      case Statement.Savepoint(String name) -> {
        requireBlock("SAVEPOINT");
        transaction.savepoint(name);
        writer.commandComplete("SAVEPOINT");
      }
      case Statement.Release(String name) -> {
        requireBlock("RELEASE SAVEPOINT");
        transaction.release(name);
        writer.commandComplete("RELEASE");
      }
      case Statement.RollbackTo(String name) -> {
        requireBlock("ROLLBACK TO SAVEPOINT");
        transaction.rollbackTo(name);
        writer.commandComplete("ROLLBACK");
      }
      case Statement.SetTransaction set -> setTransaction(set, parsed.asOf());
      case Statement.SetConstraints(var names, boolean deferred) -> {
        if (transaction.inBlock()) {
          statements
              .deferred()
              .set(names.stream().map(it -> it.names.getLast()).toList(), deferred);
        } else {
          writer.notice(
              "WARNING", "25P01", "SET CONSTRAINTS can only be used in transaction blocks");
        }
        writer.commandComplete("SET CONSTRAINTS");
      }
      case Statement.SetVariable set -> setVariable(set);
      case Statement.Reset(String name) -> {
        transaction.ensure();
        if (name == null) {
          session.settings().resetAll();
        } else if (SessionUser.isSetting(name)) {
          session.sessionUser().set(name, null, false);
        } else {
          session.settings().set(name, null, false);
        }
        writer.commandComplete("RESET");
      }
      case Statement.Show(String name) -> show(name);
      case Statement.Discard(String what) -> discard(what);
      case Statement.Explain explain -> explain(explain, parsed);
      case Statement.Prepare prepare -> prepare(prepare, parsed.sql());
      case Statement.Execute execute -> execute(execute);
      case Statement.Deallocate(String name) -> {
        if (name == null) {
          session.statements().keySet().removeIf(it -> !it.isEmpty());
          writer.commandComplete("DEALLOCATE ALL");
        } else {
          if (session.statements().remove(name) == null) {
            throw noStatement(name);
          }
          writer.commandComplete("DEALLOCATE");
        }
      }
      case Statement.DeclareCursor cursor -> {
        arguments.requireFor(parsed);
        declare(cursor);
      }
      case Statement.Fetch fetch -> fetch(fetch);
      case Statement.CloseCursor(String name) -> {
        if (name == null) {
          session.portals().closeAll();
          writer.commandComplete("CLOSE CURSOR ALL");
        } else {
          if (session.portals().find(name) == null) {
            throw noCursor(name);
          }
          session.portals().close(name);
          writer.commandComplete("CLOSE CURSOR");
        }
      }
      case Statement.Analyze analyze -> {
        transaction.ensure();
        new AnalyzeCommand(session, services, transaction).run(analyze, writer);
        boolean vacuum = parsed.sql().regionMatches(true, 0, "VACUUM", 0, "VACUUM".length());
        writer.commandComplete(vacuum ? "VACUUM" : "ANALYZE");
      }
      case Statement.CheckTable check -> checkTable(check);
      case Statement.Upkeep upkeep -> {
        if (!upkeep.tables().isEmpty()) {
          UpkeepTargets.check(upkeep, contexts.current());
        }
        writer.commandComplete(upkeep.command());
      }
      case Statement.AlterLargeObject(long oid, SqlIdentifier owner) -> {
        transaction.ensure();
        transaction.open().beginStatement();
        session.largeObjects().changeOwner(oid, owner.getSimple(), transaction.catalog());
        writer.commandComplete("ALTER LARGE OBJECT");
      }
      case Statement.LockTable lock -> {
        requireBlock("LOCK TABLE");
        new TableLocks(session, services.clock(), transaction, statements).take(lock);
        writer.commandComplete("LOCK TABLE");
      }
      case Statement.Listen(String channel) -> {
        session.notifications().request(new NotificationRequests.Request.Listen(channel));
        writer.commandComplete("LISTEN");
      }
      case Statement.Unlisten(String channel) -> {
        session.notifications().request(new NotificationRequests.Request.Unlisten(channel));
        writer.commandComplete("UNLISTEN");
      }
      case Statement.Notify(String channel, String payload) -> {
        session.notifications().send(channel, payload);
        writer.commandComplete("NOTIFY");
      }
      case Statement.Copy copy when !copy.from() ->
          new CopyRunner(session, writer, transaction, statements).out(copy);
      case Statement.Copy _ -> throw unsupported("COPY FROM STDIN in the extended query protocol");
      case Statement other -> throw unsupported(other.getClass().getSimpleName());
    }
  }

  private static SqlException unsupported(String what) {
    return new SqlException(SqlState.FEATURE_NOT_SUPPORTED, what + " is not supported yet");
  }

  private void checkTable(Statement.CheckTable statement) {
    transaction.ensure();
    CheckTableCommand command =
        new CheckTableCommand(session, services, transaction, statements, statement);
    describe(columns(statement));
    writer.release(); // there may be more problems than fit in memory
    command.run(this::row);
    writer.commandComplete("CHECK TABLE");
  }

  // ---- transactions

  private void begin(Statement.Begin statement, @Nullable AsOf asOf) {
    if (transaction.inBlock()) {
      writer.notice("WARNING", "25001", "there is already a transaction in progress");
    } else {
      transaction.beginBlock(statement.modes());
      readPast(asOf);
    }
    writer.commandComplete(statement.started() ? "START TRANSACTION" : "BEGIN");
  }

  private void readPast(@Nullable AsOf asOf) {
    if (asOf != null) {
      transaction.readPast(asOf, statements.chosen(asOf));
      // Now, so that a wrong time is this statement's error.
      transaction.open();
    }
  }

  /** COMMIT or ROLLBACK; outside of a block, of what stands before it in the same query text. */
  private void end(boolean commit, boolean chain) {
    if (chain) {
      requireBlock(commit ? "COMMIT AND CHAIN" : "ROLLBACK AND CHAIN");
    } else if (!transaction.inBlock()) {
      writer.notice("WARNING", "25P01", "there is no transaction in progress");
    }
    Statement.TransactionModes modes = transaction.modes();
    if (commit && transaction.status() != SessionTransaction.Status.FAILED) {
      session.holdCursors();
      session.portals().closeUnheld();
      statements.commit();
      writer.commandComplete("COMMIT");
    } else {
      session.portals().closeUnheld();
      transaction.rollback();
      writer.commandComplete("ROLLBACK");
    }
    if (chain) {
      transaction.beginBlock(modes);
    }
  }

  private void requireBlock(String command) {
    if (!transaction.inBlock()) {
      throw new SqlException(
          SqlState.NO_ACTIVE_SQL_TRANSACTION, command + " can only be used in transaction blocks");
    }
  }

  private void setTransaction(Statement.SetTransaction set, @Nullable AsOf asOf) {
    Statement.TransactionModes modes = set.modes();
    if (set.session()) {
      if (asOf != null) {
        throw new SqlException(
            SqlState.FEATURE_NOT_SUPPORTED, "AS OF SYSTEM TIME concerns one transaction");
      }
      transaction.ensure();
      String isolation = modes.isolation();
      Boolean readOnly = modes.readOnly();
      if (isolation != null) {
        session.settings().set("default_transaction_isolation", isolation, false);
      }
      if (readOnly != null) {
        session.settings().set("default_transaction_read_only", readOnly ? "on" : "off", false);
      }
    } else if (transaction.inBlock()) {
      transaction.setModes(modes);
      readPast(asOf);
    } else {
      writer.notice("WARNING", "25P01", "SET TRANSACTION can only be used in transaction blocks");
    }
    writer.commandComplete("SET");
  }

  // ---- settings

  private void setVariable(Statement.SetVariable set) {
    transaction.ensure();
    List<String> values = set.values();
    switch (set.name().toLowerCase(Locale.ROOT)) {
      case SessionUser.ROLE, SessionUser.SESSION -> setUser(set);
      case "transaction_isolation" -> {
        if (values != null) {
          transaction.setModes(new Statement.TransactionModes(values.getFirst(), null, null));
        }
      }
      case "transaction_read_only" -> {
        if (values != null) {
          boolean only =
              List.of("on", "true", "yes", "1")
                  .contains(values.getFirst().toLowerCase(Locale.ROOT));
          transaction.setModes(new Statement.TransactionModes(null, only, null));
        }
      }
      default ->
          session
              .settings()
              .set(
                  set.name(),
                  values == null ? null : SessionSettings.joined(set.name(), values),
                  set.local());
    }
    writer.commandComplete("SET");
  }

  private void setUser(Statement.SetVariable set) {
    List<String> values = set.values();
    String value = values == null ? null : values.getFirst();
    boolean byDefault = value == null || value.equals("default");
    session.sessionUser().set(set.name(), byDefault ? null : value, set.local());
  }

  private void show(String name) {
    session.noteToken(name);
    if (name.equals("all")) {
      describe(List.of(text("name"), text("setting"), text("description")));
      for (SettingDefinition definition : SettingDefinition.all()) {
        row(
            definition.name(),
            session.settings().show(definition.name()),
            definition.description());
      }
      writer.commandComplete("SHOW");
      return;
    }
    if (name.equals("jobs")) {
      showJobs();
      return;
    }
    transaction.ensure();
    String value = session.settings().show(name);
    describe(List.of(text(shownName(name))));
    row(value);
    writer.commandComplete("SHOW");
  }

  private static List<Column> jobColumns() {
    return List.of(
        text("id"),
        text("type"),
        text("statement"),
        text("status"),
        text("rows"),
        text("node"),
        text("started"),
        text("finished"),
        text("error"));
  }

  private void showJobs() {
    describe(jobColumns());
    Rights rights = session.rights();
    for (SchemaJob job : services.catalog().jobs().all()) {
      if (!Authorizer.maySeeJob(rights, job.tableId())) {
        continue;
      }
      row(
          Long.toString(job.id()),
          job.kind().name().replace('_', ' '),
          job.statement(),
          job.status().name().toLowerCase(java.util.Locale.ROOT),
          Long.toString(job.rows()),
          Integer.toString(job.node().value()),
          java.time.Instant.ofEpochMilli(job.startedMillis()).toString(),
          job.finishedMillis() == 0
              ? ""
              : java.time.Instant.ofEpochMilli(job.finishedMillis()).toString(),
          job.error());
    }
    writer.commandComplete("SHOW");
  }

  private void describe(List<Column> columns) {
    if (describeRows && !columns.isEmpty()) {
      writer.rowDescription(columns);
    }
  }

  private static String shownName(String name) {
    SettingDefinition definition = SettingDefinition.find(name);
    return definition == null ? name : definition.name();
  }

  private static Column text(String name) {
    return new Column(name, 0, 0, SqlType.TEXT, (short) 0);
  }

  private void row(String... values) {
    writer.beginRow(values.length);
    for (String value : values) {
      writer.value(value.getBytes(StandardCharsets.UTF_8));
    }
    writer.endRow();
  }

  private void discard(String what) {
    if (what.equals("all")) {
      if (transaction.inBlock()) {
        throw new SqlException(
            SqlState.ACTIVE_SQL_TRANSACTION, "DISCARD ALL cannot run inside a transaction block");
      }
      transaction.ensure();
      session.portals().closeAll();
      session.statements().clear();
      session.settings().resetAll();
      session.sessionUser().setSession(null, false);
      session.advisoryLocks().unlockAll();
      session.notifications().unlistenAll();
    }
    if (what.equals("all") || what.equals("sequences")) {
      session.sequences().discard();
    }
    if (what.equals("all") || what.equals("temp") || what.equals("temporary")) {
      if (transaction.inBlock()) {
        throw new SqlException(
            SqlState.ACTIVE_SQL_TRANSACTION, "DISCARD TEMP cannot run inside a transaction block");
      }
      if (transaction.status() == SessionTransaction.Status.IMPLICIT) {
        statements.commit();
      }
      statements.dropTemporary();
    }
    writer.commandComplete("DISCARD " + what.toUpperCase(Locale.ROOT));
  }

  // ---- statements about statements

  private void explain(Statement.Explain explain, ParsedStatement parsed) {
    Explainer explainer = new Explainer(services, statements, explain);
    transaction.ensure();
    ParsedStatement inner =
        new ParsedStatement(
            explain.statement(),
            ExplainText.withoutExplain(parsed.sql()),
            parsed.offset(),
            parsed.parameterCount(),
            List.of());
    List<String> lines = explainer.explain(inner, arguments);
    describe(columns(explain));
    lines.forEach(this::row);
    writer.commandComplete("EXPLAIN");
  }

  private void prepare(Statement.Prepare prepare, String text) {
    if (session.statements().containsKey(prepare.name())) {
      throw new SqlException(
          SqlState.DUPLICATE_PREPARED_STATEMENT,
          "prepared statement \"" + prepare.name() + "\" already exists");
    }
    int[] oids = prepare.types().stream().map(session::resolve).mapToInt(SqlType::oid).toArray();
    session.statements().put(prepare.name(), session.prepare(prepare.sql(), oids));
    session.notePrepared(prepare.name(), text, true);
    writer.commandComplete("PREPARE");
  }

  private void execute(Statement.Execute execute) {
    PreparedStatement prepared = session.statements().get(execute.name());
    if (prepared == null) {
      throw noStatement(execute.name());
    }
    ParsedStatement parsed = prepared.parsed();
    if (parsed == null) {
      writer.emptyQueryResponse();
      return;
    }
    List<SqlType> types = prepared.parameterTypes();
    if (types.size() != execute.arguments().size()) {
      throw new SqlException(
          SqlState.SYNTAX_ERROR,
          "wrong number of parameters for prepared statement \"" + execute.name() + "\"",
          "Expected %d parameters but got %d.".formatted(types.size(), execute.arguments().size()),
          null);
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      values.add(constant(execute.arguments().get(i), types.get(i)));
    }
    transaction.ensure();
    if (!StatementKinds.isPlanned(parsed.statement())) {
      run(SqlParser.parseOne(prepared.sql()));
      return;
    }
    Portal portal = new Portal(prepared, values, arguments.formats());
    describe(statements.columns(prepared));
    statements.runPortal(portal, parsed, 0);
  }

  private @Nullable Object constant(Statement.Expression argument, SqlType type) {
    if (argument.node() instanceof SqlLiteral literal) {
      String text = literal.toValue();
      return text == null ? null : TextParser.parse(text, type, statements.evaluation(List.of()));
    }
    return statements
        .own()
        .value(
            "SELECT CAST((" + argument.sql() + ") AS " + type.sqlName() + ")",
            transaction.catalog());
  }

  private void declare(Statement.DeclareCursor cursor) {
    if (!transaction.inBlock() && !cursor.hold()) {
      throw new SqlException(
          SqlState.NO_ACTIVE_SQL_TRANSACTION,
          "DECLARE CURSOR can only be used in transaction blocks");
    }
    if (session.portals().find(cursor.name()) != null) {
      throw new SqlException(
          SqlState.DUPLICATE_CURSOR, "cursor \"" + cursor.name() + "\" already exists");
    }
    PreparedStatement prepared =
        statements.prepare(SqlParser.parseOne(cursor.querySql()), arguments.types());
    transaction.ensure();
    Portal portal =
        new Portal(prepared, arguments.values(), cursor.binary() ? new short[] {1} : new short[0])
            .declared(cursor.scroll(), cursor.hold())
            .createdAt(services.clock().wallMillis() * 1000);
    portal.keep(statements.cursorRows(portal, cursor.scroll()));
    session.portals().put(cursor.name(), portal);
    writer.commandComplete("DECLARE CURSOR");
  }

  private void fetch(Statement.Fetch fetch) {
    Portal portal = session.portals().find(fetch.cursor());
    if (portal == null) {
      throw noCursor(fetch.cursor());
    }
    transaction.ensure();
    statements.fetch(portal, fetch, arguments, describeRows);
  }

  private static SqlException noCursor(String name) {
    return new SqlException(SqlState.INVALID_CURSOR_NAME, "cursor \"" + name + "\" does not exist");
  }

  private static SqlException noStatement(String name) {
    return new SqlException(
        SqlState.INVALID_SQL_STATEMENT_NAME, "prepared statement \"" + name + "\" does not exist");
  }

  /** Result columns of a command for Describe; empty when it gives no rows. */
  List<Column> columns(Statement statement) {
    return switch (statement) {
      case Statement.Show(String name) when name.equals("all") ->
          List.of(text("name"), text("setting"), text("description"));
      case Statement.Show(String name) when name.equals("jobs") -> jobColumns();
      case Statement.Show(String name) -> List.of(text(shownName(name)));
      case Statement.CheckTable _ ->
          CheckTableCommand.COLUMNS.stream().map(CommandRunner::text).toList();
      case Statement.Explain explain -> List.of(Explainer.column(explain));
      case Statement.Execute execute -> {
        PreparedStatement prepared = session.statements().get(execute.name());
        yield prepared == null ? List.of() : statements.columns(prepared);
      }
      case Statement.Fetch fetch -> {
        Portal portal = session.portals().find(fetch.cursor());
        yield portal == null || fetch.move()
            ? List.of()
            : portal.heldColumns() == null
                ? statements.columns(portal.statement())
                : java.util.Objects.requireNonNull(portal.heldColumns());
      }
      default -> List.of();
    };
  }
}
