package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl.AlterAction;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// Reads one constraint of a table or of a column.
final class ConstraintParser {
  private final StatementParser statements;
  private final QueryParser in;
  private final @Nullable SqlIdentifier name;

  /// The column in whose definition the constraint stands; null for a constraint of the table.
  private final @Nullable SqlIdentifier column;

  private boolean notValid;

  /// @param period whether the last column is marked PERIOD or WITHOUT OVERLAPS
  private record Columns(List<SqlIdentifier> names, boolean period) {}

  private ConstraintParser(
      StatementParser statements, @Nullable SqlIdentifier name, @Nullable SqlIdentifier column) {
    this.statements = statements;
    this.in = statements.in;
    this.name = name;
    this.column = column;
  }

  static boolean isAhead(QueryParser in) {
    return switch (in.peek(1).kind) {
      case CONSTRAINT, CHECK, UNIQUE, PRIMARY, FOREIGN -> true;
      case NOT -> in.peek(2).kind == NULL;
      default -> in.word(1, "exclude") && (in.peek(2).kind == USING || in.peek(2).kind == LPAREN);
    };
  }

  /// Reads CONSTRAINT name and what follows, or the constraint alone.
  static AlterAction.AddConstraint ofTable(StatementParser statements) throws ParseException {
    SqlIdentifier name = statements.in.accept(CONSTRAINT) ? statements.in.SimpleIdentifier() : null;
    ConstraintParser parser = new ConstraintParser(statements, name, null);
    TableConstraint constraint = parser.constraint();
    return new AlterAction.AddConstraint(constraint, parser.notValid);
  }

  /// Reads PRIMARY KEY, UNIQUE, CHECK or REFERENCES in the definition of a column.
  static TableConstraint ofColumn(
      StatementParser statements, @Nullable SqlIdentifier name, SqlIdentifier column)
      throws ParseException {
    return new ConstraintParser(statements, name, column).constraint();
  }

  /// Reads what follows ALTER CONSTRAINT.
  static AlterAction alteration(QueryParser in) throws ParseException {
    SqlIdentifier name = in.SimpleIdentifier();
    if (in.accept("inherit")) {
      return new AlterAction.AlterConstraint(name, null, null, true);
    }
    ConstraintAttributes given = ConstraintAttributes.read(in, true);
    if (given.notValid()) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "constraints cannot be altered to be NOT VALID");
    }
    return new AlterAction.AlterConstraint(
        name,
        given.enforced() == null && !given.noInherit() ? given.timingOrDefault() : given.timing(),
        given.enforced(),
        given.noInherit() ? Boolean.FALSE : null);
  }

  private TableConstraint constraint() throws ParseException {
    SqlToken first = in.peek(1);
    if (in.word(1, "exclude")) {
      return ExclusionParser.parse(name, statements, () -> keyTiming("EXCLUDE"));
    }
    if (column != null && in.at(REFERENCES)) {
      return reference(new Columns(List.of(column), false));
    }
    in.next();
    return switch (first.kind) {
      case PRIMARY -> {
        in.expect("key");
        yield key(true);
      }
      case UNIQUE -> key(false);
      case CHECK -> check();
      case NOT -> notNull();
      case FOREIGN -> {
        in.expect("key");
        yield reference(referenceColumns());
      }
      default -> throw in.syntaxError(first);
    };
  }

  private ConstraintAttributes attributes() {
    ConstraintAttributes attributes = ConstraintAttributes.read(in, column == null);
    notValid = attributes.notValid();
    return attributes;
  }

  private TableConstraint notNull() throws ParseException {
    in.expect(NULL);
    SqlIdentifier subject = in.SimpleIdentifier();
    boolean noInherit =
        attributes().refuseDeferral("NOT NULL").refuseEnforcement("NOT NULL").noInherit();
    return new TableConstraint.NotNull(name, subject, noInherit, /* standalone= */ true);
  }

  private TableConstraint key(boolean primary) throws ParseException {
    String kind = primary ? "PRIMARY KEY" : "UNIQUE";
    if (column == null && in.accept(USING)) {
      in.expect("index");
      SqlIdentifier index = in.SimpleIdentifier();
      return new TableConstraint.UsingIndex(name, index, primary, keyTiming(kind));
    }
    boolean notDistinct = !primary && nullsNotDistinct();
    Columns columns = column == null ? keyColumns() : new Columns(List.of(column), false);
    List<SqlIdentifier> include = in.accept("include") ? statements.columnList() : List.of();
    Map<String, String> options = indexOptions();
    if (columns.period()) {
      if (notDistinct) {
        throw in.unsupported("NULLS NOT DISTINCT in a key WITHOUT OVERLAPS", in.peek(0));
      }
      ForeignKey.Timing timing =
          attributes()
              .refuseNotValid(kind)
              .refuseNoInherit(kind)
              .refuseEnforcement(kind)
              .timingOrDefault();
      return new TableConstraint.TemporalKey(
          name, primary, columns.names(), include, options, timing);
    }
    return primary
        ? new TableConstraint.PrimaryKey(name, columns.names(), include, options, keyTiming(kind))
        : new TableConstraint.Unique(
            name, columns.names(), include, options, notDistinct, keyTiming(kind));
  }

  private ForeignKey.Timing keyTiming(String kind) {
    ConstraintAttributes attributes = attributes();
    if (column != null && attributes.enforced() != null) {
      throw in.invalid(
          attributes.isEnforced() ? "misplaced ENFORCED clause" : "misplaced NOT ENFORCED clause",
          in.peek(0));
    }
    return attributes.refuseNoInherit(kind).refuseEnforcement(kind).timingOrDefault();
  }

  private Columns keyColumns() throws ParseException {
    List<SqlIdentifier> names = new ArrayList<>();
    in.expect(LPAREN);
    do {
      names.add(in.SimpleIdentifier());
    } while (in.accept(COMMA));
    boolean period = in.accept("without", "overlaps");
    in.expect(RPAREN);
    return new Columns(names, period);
  }

  /// A column may itself be called `period`.
  private Columns referenceColumns() throws ParseException {
    List<SqlIdentifier> names = new ArrayList<>();
    boolean period = false;
    in.expect(LPAREN);
    names.add(in.SimpleIdentifier());
    while (!period && in.accept(COMMA)) {
      period = in.peek(2).kind != COMMA && in.peek(2).kind != RPAREN && in.accept("period");
      names.add(in.SimpleIdentifier());
    }
    in.expect(RPAREN);
    return new Columns(names, period);
  }

  private boolean nullsNotDistinct() {
    if (!in.accept("nulls")) {
      return false;
    }
    boolean not = in.accept(NOT);
    in.expect(DISTINCT);
    return not;
  }

  private Map<String, String> indexOptions() throws ParseException {
    Map<String, String> options =
        in.accept(WITH) ? statements.ignored.storageParameters() : Map.of();
    if (in.at(USING)) {
      in.next();
      in.expect("index");
      in.expect("tablespace");
      statements.ignored.tablespace();
    }
    return options;
  }

  private TableConstraint check() throws ParseException {
    in.expect(LPAREN);
    Statement.Expression condition = statements.expression("check constraint");
    in.expect(RPAREN);
    if (column == null) {
      ConstraintAttributes attributes = attributes().refuseDeferral("CHECK");
      return new TableConstraint.Check(
          name, condition, attributes.isEnforced(), attributes.noInherit());
    }
    boolean noInherit = in.accept("no", "inherit");
    boolean enforced =
        !ConstraintAttributes.isEnforcementAhead(in) || ConstraintAttributes.enforcement(in);
    return new TableConstraint.Check(name, condition, enforced, noInherit);
  }

  private TableConstraint reference(Columns columns) throws ParseException {
    in.expect(REFERENCES);
    SqlIdentifier table = statements.name();
    Columns referenced =
        column == null && in.at(LPAREN)
            ? referenceColumns()
            : new Columns(statements.optionalColumnList(), columns.period());
    if (referenced.period() != columns.period()) {
      throw new SqlException(
          SqlState.INVALID_FOREIGN_KEY,
          columns.period()
              ? "foreign key uses PERIOD on the referencing table but not the referenced table"
              : "foreign key uses PERIOD on the referenced table but not the referencing table");
    }
    boolean matchFull = false;
    if (in.accept("match")) {
      matchFull = in.accept("full");
      if (!matchFull && !in.accept("simple")) {
        throw in.unsupported("MATCH PARTIAL", in.peek(1));
      }
    }
    ForeignKey.Action onDelete = null;
    ForeignKey.Action onUpdate = null;
    List<SqlIdentifier> setOnDelete = List.of();
    while (in.accept(ON)) {
      if (in.accept("delete")) {
        onDelete = StatementParser.requireNoConflict(onDelete, action());
        if (onDelete == ForeignKey.Action.SET_NULL || onDelete == ForeignKey.Action.SET_DEFAULT) {
          setOnDelete = statements.optionalColumnList();
        }
      } else {
        in.expect("update");
        onUpdate = StatementParser.requireNoConflict(onUpdate, action());
      }
    }

    ConstraintAttributes attributes = attributes().refuseNoInherit("FOREIGN KEY");
    return new TableConstraint.Reference(
        name,
        columns.names(),
        table,
        referenced.names(),
        onDelete == null ? ForeignKey.Action.NO_ACTION : onDelete,
        onUpdate == null ? ForeignKey.Action.NO_ACTION : onUpdate,
        matchFull,
        attributes.timingOrDefault(),
        setOnDelete,
        attributes.isEnforced(),
        columns.period());
  }

  private ForeignKey.Action action() {
    if (in.accept("cascade")) {
      return ForeignKey.Action.CASCADE;
    }
    if (in.accept("restrict")) {
      return ForeignKey.Action.RESTRICT;
    }
    if (in.accept("no")) {
      in.expect("action");
      return ForeignKey.Action.NO_ACTION;
    }
    in.expect("set");
    if (in.accept(NULL)) {
      return ForeignKey.Action.SET_NULL;
    }
    in.expect(DEFAULT_);
    return ForeignKey.Action.SET_DEFAULT;
  }
}
