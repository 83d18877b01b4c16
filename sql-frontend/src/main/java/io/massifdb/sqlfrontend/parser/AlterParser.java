package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.ObjectKind;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.RoutineChange;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.TypeChange;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Parses ALTER statements.
final class AlterParser {
  private final StatementParser statements;
  private final QueryParser in;

  AlterParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement alter() throws ParseException {
    in.expect("alter");
    SqlToken word = in.next();
    return switch (word.value) {
      case "table" -> table(ObjectKind.TABLE);
      case "index" -> table(ObjectKind.INDEX);
      case "view" -> table(ObjectKind.VIEW);
      case "materialized" -> {
        in.expect("view");
        yield table(ObjectKind.MATERIALIZED_VIEW);
      }
      case "schema" -> table(ObjectKind.SCHEMA);
      case "database" -> database();
      case "range" -> new ZoneParser(statements).alterRange();
      case "sequence" -> sequence();
      case "policy" -> new PolicyParser(statements).alter();
      case "function", "procedure", "aggregate", "routine", "operator" ->
          new RoutineParser(statements)
              .alter(RoutineChange.Word.valueOf(word.value.toUpperCase(java.util.Locale.ROOT)));
      case "extension" -> new ExtensionParser(statements).alter();
      case "text" -> new ExtensionParser(statements).alterSearchObject();
      case "publication" -> new PublicationParser(statements).alter();
      case "role", "user", "group" -> new RoleParser(statements).alter();
      case "trigger" -> new TriggerParser(statements).alter();
      case "event" -> new EventTriggerParser(statements).alter();
      case "type" -> new TypeParser(statements).alterType();
      case "domain" -> new TypeParser(statements).alterDomain();
      case "collation" -> new CollationParser(statements).alter();
      case "large" -> {
        in.expect("object");
        long oid = statements.integer();
        in.expect("owner");
        in.expect(TO);
        yield new Utility.AlterLargeObject(oid, new RoleParser(statements).role());
      }
      case "default" -> new GrantParser(statements).grantByDefault();
      case "system", "language" ->
          throw in.unsupported("ALTER " + word.value.toUpperCase(java.util.Locale.ROOT), word);
      default -> throw in.syntaxError(word);
    };
  }

  private Statement database() throws ParseException {
    SqlIdentifier name = in.SimpleIdentifier();
    ZoneParser zones = new ZoneParser(statements);
    if (zones.isAhead()) {
      return zones.configure(Ddl.ConfigureZone.ZoneOwner.DATABASE, name, false);
    }
    if (in.accept("refresh")) {
      in.expect("collation");
      in.expect("version");
      return new Ddl.DefineType(new TypeChange.RefreshCollations(name, true));
    }
    if (in.word(1, "reset") || (in.word(1, "set") && !in.word(2, "tablespace"))) {
      return new SessionParser(statements).defaultSetting(ObjectKind.DATABASE, null, name);
    }
    AlterAction action = in.word(1, "rename") || in.word(1, "owner") ? action() : databaseLimits();
    return new Ddl.Alter(ObjectKind.DATABASE, name, false, List.of(action));
  }

  private AlterAction databaseLimits() throws ParseException {
    in.accept(WITH);
    Map<String, String> options = new LinkedHashMap<>();
    do {
      if (!in.word(1, "connection")
          && !in.word(1, "allow_connections")
          && !in.word(1, "is_template")) {
        throw in.unsupported("ALTER DATABASE " + in.peek(1).image, in.peek(1));
      }
      String option = in.next().value;
      if (option.equals("connection")) {
        in.expect("limit");
      }
      in.accept(EQ);
      if (options.put(option, statements.optionValue()) != null) {
        throw StatementParser.conflictingOptions();
      }
    } while (!in.at(EOF));
    return new AlterAction.SetLimits(options);
  }

  private Statement sequence() throws ParseException {
    boolean ifExists = statements.ifExists();
    SqlIdentifier name = statements.name();
    boolean owner = in.word(1, "owner") && in.peek(2).kind == TO;
    if (in.word(1, "rename") || owner || in.word(1, "set")) {
      return new Ddl.Alter(ObjectKind.SEQUENCE, name, ifExists, List.of(action()));
    }
    if (in.at(QueryParser.EOF)) {
      throw in.syntaxError(in.peek(1));
    }
    return new Ddl.AlterSequence(name, ifExists, new SequenceParser(statements).ownOptions());
  }

  private Statement table(ObjectKind kind) throws ParseException {
    if (in.at(ALL) && in.word(2, "in")) {
      throw in.unsupported("moving ALL IN TABLESPACE", in.peek(1));
    }
    boolean ifExists = statements.ifExists();
    SqlIdentifier name = statements.relation();
    ZoneParser zones = new ZoneParser(statements);
    if (zones.isAhead()) {
      return zones.alterRelation(kind, name, ifExists);
    }
    List<AlterAction> actions = new ArrayList<>();
    do {
      PolicyParser security = new PolicyParser(statements);
      AlterAction own = security.tableSwitch();
      own = own != null ? own : security.viewOptions(kind == ObjectKind.VIEW);
      actions.add(own != null ? own : action());
      // The options of an identity follow each other without commas.
      int first = actions.size() - 1;
      while (actions.getLast() instanceof AlterAction.SetIdentity set
          && (in.word(1, "set") || in.word(1, "restart"))) {
        actions.add(columnAction(set.column()));
      }
      requireAgreement(actions.subList(first, actions.size()));
    } while (in.accept(COMMA));
    return new Ddl.Alter(kind, name, ifExists, actions);
  }

  private static void requireAgreement(List<AlterAction> actions) {
    Map<String, Object> given = new LinkedHashMap<>();
    BiConsumer<String, @Nullable Object> note =
        (option, value) -> {
          if (value != null) {
            given.merge(option, value, StatementParser::requireNoConflict);
          }
        };
    for (AlterAction action : actions) {
      if (action instanceof AlterAction.SetIdentity set) {
        note.accept("generated", set.filling());
        Ddl.SequenceOptions options = set.sequence();
        if (options != null) {
          note.accept("start", options.start());
          note.accept("increment", options.increment());
          note.accept("minvalue", options.noMinimum() ? "none" : options.minimum());
          note.accept("maxvalue", options.noMaximum() ? "none" : options.maximum());
          note.accept("cache", options.cache());
          note.accept("cycle", options.cycle());
          note.accept("restart", options.restart() ? String.valueOf(options.restartWith()) : null);
        }
      }
    }
  }

  private AlterAction action() throws ParseException {
    SqlToken first = in.next();
    TriggerParser triggers = new TriggerParser(statements);
    if (triggers.isModeAhead(first)) {
      return triggers.mode(first);
    }
    return switch (first.value) {
      case "add" -> add();
      case "drop" -> drop();
      case "rename" -> rename();
      case "alter" -> alterColumn();
      case "owner" -> {
        in.expect(TO);
        yield new AlterAction.SetOwner(new RoleParser(statements).role());
      }
      case "attach" -> new PartitionParser(statements).attach();
      case "detach" -> new PartitionParser(statements).detach();
      case "inherit" -> new AlterAction.SetParent(statements.name(), true);
      case "depends" -> throw in.unsupported("DEPENDS ON EXTENSION", first);
      case "no" -> {
        if (in.word(1, "depends")) {
          throw in.unsupported("DEPENDS ON EXTENSION", first);
        }
        in.expect("inherit");
        yield new AlterAction.SetParent(statements.name(), false);
      }
      case "of" -> throw in.unsupported("a typed table", first);
      case "not" -> {
        in.expect("of");
        throw in.unsupported("a typed table", first);
      }
      case "options" -> throw in.unsupported("OPTIONS of a foreign table", first);
      case "split" -> new AlterAction.SplitAt(points());
      case "unsplit" -> new AlterAction.Unsplit(in.accept("all") ? List.of() : points());
      case "set" -> set(first);
      case "validate" -> {
        in.expect(CONSTRAINT);
        yield new AlterAction.ValidateConstraint(in.SimpleIdentifier());
      }
      case "replica" -> new PublicationParser(statements).replicaIdentity();
      case "reset", "cluster", "enable", "disable" -> statements.ignored.tableAction(first);
      default -> throw in.syntaxError(first);
    };
  }

  private AlterAction set(SqlToken first) throws ParseException {
    if (in.accept("schema")) {
      return new AlterAction.SetSchema(in.SimpleIdentifier());
    }
    return statements.ignored.tableAction(first);
  }

  private AlterAction add() throws ParseException {
    if (ConstraintParser.isAhead(in)) {
      return ConstraintParser.ofTable(statements);
    }
    in.accept(COLUMN);
    boolean ifNotExists = statements.ifNotExists();
    return new AlterAction.AddColumn(new TableParser(statements).column(), ifNotExists);
  }

  private AlterAction drop() throws ParseException {
    if (in.accept(CONSTRAINT)) {
      boolean ifExists = statements.ifExists();
      return new AlterAction.DropConstraint(in.SimpleIdentifier(), ifExists, statements.cascade());
    }
    in.accept(COLUMN);
    boolean ifExists = statements.ifExists();
    return new AlterAction.DropColumn(in.SimpleIdentifier(), ifExists, statements.cascade());
  }

  private AlterAction rename() throws ParseException {
    if (in.accept(TO)) {
      return new AlterAction.RenameTo(in.SimpleIdentifier());
    }
    if (in.accept(CONSTRAINT)) {
      SqlIdentifier constraint = in.SimpleIdentifier();
      in.expect(TO);
      return new AlterAction.RenameConstraint(constraint, in.SimpleIdentifier());
    }
    in.accept(COLUMN);
    SqlIdentifier column = in.SimpleIdentifier();
    in.expect(TO);
    return new AlterAction.RenameColumn(column, in.SimpleIdentifier());
  }

  private AlterAction alterColumn() throws ParseException {
    if (in.accept("primary", "key")) {
      in.expect(USING);
      in.expect("columns");
      return new AlterAction.AlterPrimaryKey(statements.columnList());
    }
    if (in.accept(CONSTRAINT)) {
      return ConstraintParser.alteration(in);
    }
    in.accept(COLUMN);
    if (in.at(ICONST) && in.word(2, "set") && in.word(3, "statistics")) {
      // The expressions of an index are named by their number.
      return columnAction(new SqlIdentifier(in.next().image, SqlParserPos.ZERO));
    }
    return columnAction(in.SimpleIdentifier());
  }

  private AlterAction columnAction(SqlIdentifier column) throws ParseException {
    SqlToken first = in.next();
    return switch (first.value) {
      case "type" -> setType(column);
      case "drop" -> dropFromColumn(column, first);
      case "set" -> setInColumn(column);
      case "add" -> addIdentity(column);
      case "restart" -> {
        Long with = null;
        if (in.accept(WITH) || in.at(ICONST) || in.at(MINUS) || in.at(PLUS)) {
          with = statements.integer();
        }
        yield new AlterAction.SetIdentity(column, null, Ddl.SequenceOptions.restartingAt(with));
      }
      case "reset" -> statements.ignored.columnOption(column, true);
      default -> throw in.unsupported("ALTER COLUMN " + first.image, first);
    };
  }

  private AlterAction addIdentity(SqlIdentifier column) throws ParseException {
    ColumnDescriptor.Filling filling = filling();
    in.expect(AS);
    in.expect("identity");
    Ddl.SequenceOptions options = new TableParser(statements).identityOptions();
    return new AlterAction.AddIdentity(
        column, filling, options == null ? Ddl.SequenceOptions.NONE : options);
  }

  private ColumnDescriptor.Filling filling() {
    in.expect("generated");
    if (in.accept("always")) {
      return ColumnDescriptor.Filling.IDENTITY_ALWAYS;
    }
    in.expect("by");
    in.expect(DEFAULT_);
    return ColumnDescriptor.Filling.IDENTITY_BY_DEFAULT;
  }

  private AlterAction dropFromColumn(SqlIdentifier column, SqlToken first) {
    if (in.accept(DEFAULT_)) {
      return new AlterAction.SetDefault(column, null);
    }
    if (in.accept(NOT)) {
      in.expect(NULL);
      return new AlterAction.SetNotNull(column, false);
    }
    if (in.accept("identity")) {
      return new AlterAction.DropIdentity(column, statements.ifExists());
    }
    if (in.accept("expression")) {
      return new AlterAction.DropExpression(column, statements.ifExists());
    }
    throw in.syntaxError(first);
  }

  private AlterAction setInColumn(SqlIdentifier column) throws ParseException {
    if (in.accept(DEFAULT_)) {
      return new AlterAction.SetDefault(column, statements.expression("DEFAULT expression"));
    }
    if (in.accept(NOT)) {
      in.expect(NULL);
      return new AlterAction.SetNotNull(column, true);
    }
    if (in.word(1, "generated")) {
      return new AlterAction.SetIdentity(column, filling(), null);
    }
    if (in.word(1, "increment")
        || in.word(1, "minvalue")
        || in.word(1, "maxvalue")
        || in.word(1, "start")
        || in.word(1, "cache")
        || in.word(1, "cycle")
        || in.word(1, "no")) {
      return new AlterAction.SetIdentity(column, null, new SequenceParser(statements).options());
    }
    if (in.accept("expression")) {
      in.expect(AS);
      in.expect(LPAREN);
      Statement.Expression value = statements.expression("column generation expression");
      in.expect(RPAREN);
      return new AlterAction.SetExpression(column, value);
    }
    if (in.accept("data")) {
      in.expect("type");
      return setType(column);
    }
    return statements.ignored.columnOption(column, false);
  }

  private AlterAction setType(SqlIdentifier column) throws ParseException {
    String written = in.peek(1).image.toLowerCase(Locale.ROOT);
    TypeNames.Read read = TypeNames.read(in);
    if (read.serial()) {
      throw new SqlException(SqlState.UNDEFINED_OBJECT, "type \"" + written + "\" does not exist");
    }
    SqlType type = read.type();
    if (in.accept(COLLATE)) {
      type = CollationParser.collated(type, in);
    }
    return new AlterAction.SetType(
        column, type, in.accept(USING) ? statements.expression("transform expression") : null);
  }

  private List<List<Expr>> points() throws ParseException {
    in.expect("at");
    in.expect("values");
    List<List<Expr>> points = new ArrayList<>();
    do {
      in.expect(LPAREN);
      points.add(in.ExpressionList());
      in.expect(RPAREN);
    } while (in.at(COMMA) && in.peek(2).kind == LPAREN && in.accept(COMMA));
    return points;
  }
}
