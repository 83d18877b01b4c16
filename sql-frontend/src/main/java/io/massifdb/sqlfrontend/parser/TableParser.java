package io.massifdb.sqlfrontend.parser;

import static io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants.*;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.lexer.SqlToken;
import io.massifdb.sqlfrontend.parser.generated.ParseException;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Ddl.TableLike;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.sqlfrontend.tree.Statement.Query;
import io.massifdb.sqlfrontend.tree.Utility;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/// CREATE TABLE: columns and constraints.
final class TableParser {
  private final StatementParser statements;
  private final QueryParser in;
  private TableProperties.OnCommit onCommit = TableProperties.OnCommit.KEEP;
  private boolean notValid;

  /// Whether a constraint of the table is being read, and not one of a column.
  private boolean ofTable;

  TableParser(StatementParser statements) {
    this.statements = statements;
    this.in = statements.in;
  }

  Statement createTable(boolean temporary, boolean unlogged) throws ParseException {
    in.expect(TABLE);
    boolean ifNotExists = statements.ifNotExists();
    SqlIdentifier name = statements.name();
    if (in.word(1, "of")) {
      throw in.unsupported("a typed table", in.peek(1));
    }
    boolean columnsAhead = in.at(LPAREN) && !plainColumnList();
    if (!columnsAhead && !in.word(1, "partition")) {
      return createTableAs(name, ifNotExists, temporary, unlogged, false);
    }
    SqlIdentifier parent = in.accept("partition", "of") ? statements.name() : null;
    boolean listed = parent == null || in.at(LPAREN);
    if (listed) {
      in.expect(LPAREN);
    }
    List<ColumnDefinition> columns = new ArrayList<>();
    List<TableConstraint> constraints = new ArrayList<>();
    List<TableLike> likes = new ArrayList<>();
    while (listed && !in.at(RPAREN)) {
      if (parent == null && in.accept(LIKE)) {
        likes.add(like(columns.size()));
      } else if (constraintAhead()) {
        constraints.add(tableConstraint());
        if (notValid
            && !(constraints.getLast() instanceof TableConstraint.Check
                || constraints.getLast() instanceof TableConstraint.Reference)) {
          throw in.unsupported("NOT VALID for a key or an exclusion constraint", in.peek(0));
        }
      } else {
        ColumnDefinition column = parent == null ? column() : columnOptions();
        columns.add(column);
        constraints.addAll(column.constraints());
      }
      if (!in.accept(COMMA)) {
        break;
      }
      if (in.at(RPAREN)) {
        throw in.syntaxError(in.peek(1));
      }
    }
    if (listed) {
      in.expect(RPAREN);
    }
    PartitionParser partitions = new PartitionParser(statements);
    PartitionClauses clauses =
        new PartitionClauses(
            parent == null ? null : new PartitionClauses.Of(parent, partitions.bound()),
            partitions.by());
    Ddl.TableOptions options = new Ddl.TableOptions(unlogged, tail());
    return new Ddl.CreateTable(
        name, ifNotExists, temporary, onCommit, columns, constraints, likes, options, clauses);
  }

  /// LIKE has been read.
  private TableLike like(int position) throws ParseException {
    SqlIdentifier source = statements.name();
    Set<TableLike.Including> including = EnumSet.noneOf(TableLike.Including.class);
    while (in.word(1, "including") || in.word(1, "excluding")) {
      boolean add = in.next().value.equals("including");
      SqlToken what = in.next();
      Set<TableLike.Including> named = included(what);
      if (add) {
        including.addAll(named);
      } else {
        including.removeAll(named);
      }
    }
    return new TableLike(source, position, Set.copyOf(including), /* ofParent= */ false);
  }

  private Set<TableLike.Including> included(SqlToken what) {
    if (what.kind == ALL) {
      return EnumSet.allOf(TableLike.Including.class);
    }
    for (TableLike.Including part : TableLike.Including.values()) {
      if (what.is(part.name().toLowerCase(Locale.ROOT))) {
        return EnumSet.of(part);
      }
    }
    throw in.syntaxError(what);
  }

  private Map<String, String> tail() throws ParseException {
    Map<String, String> options = Map.of();
    if (in.word(1, "inherits")) {
      throw in.unsupported("INHERITS", in.peek(1));
    }
    if (in.accept(USING)) {
      statements.ignored.accessMethod();
    }
    if (in.accept(WITH)) {
      options = statements.ignored.tableParameters();
    } else {
      in.accept("without", "oids");
    }
    onCommit();
    if (in.accept("tablespace")) {
      statements.ignored.tablespace();
    }
    return options;
  }

  private void onCommit() {
    if (!in.at(ON) || !in.peek(2).is("commit")) {
      return;
    }
    in.next();
    in.next();
    if (in.accept("drop")) {
      onCommit = TableProperties.OnCommit.DROP;
    } else if (in.accept("delete")) {
      in.expect("rows");
      onCommit = TableProperties.OnCommit.DELETE_ROWS;
    } else {
      in.expect("preserve");
      in.expect("rows");
    }
  }

  /// Whether the parentheses hold only column names, as in CREATE TABLE AS.
  private boolean plainColumnList() {
    int i = 2;
    while (in.peek(i).kind == IDENT) {
      int after = in.peek(i + 1).kind;
      if (after == RPAREN) {
        SqlToken next = in.peek(i + 2);
        return next.kind == AS
            || next.kind == ON
            || next.kind == WITH
            || next.kind == USING
            || next.is("without")
            || next.is("tablespace");
      }
      if (after != COMMA) {
        return false;
      }
      i += 2;
    }
    return false;
  }

  Statement createMaterializedView() throws ParseException {
    in.expect("materialized");
    in.expect("view");
    boolean ifNotExists = statements.ifNotExists();
    return createTableAs(statements.name(), ifNotExists, false, false, true);
  }

  private Statement createTableAs(
      SqlIdentifier name,
      boolean ifNotExists,
      boolean temporary,
      boolean unlogged,
      boolean materialized)
      throws ParseException {
    List<SqlIdentifier> columns = statements.optionalColumnList();
    Ddl.TableOptions options = new Ddl.TableOptions(unlogged, tail());
    in.expect(AS);
    if (!materialized && in.word(1, "execute")) {
      String head = statements.textRead();
      Statement execute = new CursorParser(statements).statement("execute");
      return new Utility.CreateTableAsExecute(head, (Utility.Execute) execute, withData());
    }
    SqlToken first = in.peek(1);
    Query query = statements.query();
    String text = statements.sourceText(in.textSince(first));
    boolean withData = withData();
    return new Ddl.CreateTableAs(
        name,
        ifNotExists,
        temporary,
        materialized,
        onCommit,
        columns,
        query,
        text,
        withData,
        options);
  }

  private boolean withData() {
    if (!in.accept(WITH)) {
      return true;
    }
    boolean withData = !in.accept("no");
    in.expect("data");
    return withData;
  }

  boolean constraintAhead() {
    return switch (in.peek(1).kind) {
      case CONSTRAINT, CHECK, UNIQUE, PRIMARY, FOREIGN -> true;
      default -> in.word(1, "exclude") && (in.peek(2).kind == USING || in.peek(2).kind == LPAREN);
    };
  }

  /// A column of CREATE TABLE or ADD COLUMN.
  ColumnDefinition column() throws ParseException {
    SqlIdentifier name = in.SimpleIdentifier();
    TypeNames.Read type = TypeNames.read(in);
    ColumnState state = new ColumnState(name, type.type(), type.serial());
    state.compression = statements.ignored.compression();
    return column(state);
  }

  /// Reads a partition's options for a column inherited from its parent.
  private ColumnDefinition columnOptions() throws ParseException {
    SqlIdentifier name = in.SimpleIdentifier();
    if (in.accept(WITH)) {
      in.expect("options");
    }
    return column(new ColumnState(name, SqlType.UNKNOWN, false));
  }

  private ColumnDefinition column(ColumnState state) throws ParseException {
    while (constraint(state)) {
      // Everything happens in the condition.
    }
    return new ColumnDefinition(
        state.name,
        state.type,
        state.serial,
        state.filling,
        state.sequence,
        state.serial ? Boolean.FALSE : state.nullable,
        state.defaultValue,
        List.copyOf(state.constraints),
        state.compression);
  }

  private static final class ColumnState {
    final SqlIdentifier name;
    SqlType type;
    boolean serial;
    ColumnDescriptor.Filling filling = ColumnDescriptor.Filling.DEFAULT;
    Ddl.@Nullable SequenceOptions sequence;
    @Nullable String compression;
    @Nullable Boolean nullable;
    Statement.@Nullable Expression defaultValue;
    final List<TableConstraint> constraints = new ArrayList<>();

    ColumnState(SqlIdentifier name, SqlType type, boolean serial) {
      this.name = name;
      this.type = type;
      this.serial = serial;
    }
  }

  private boolean constraint(ColumnState column) throws ParseException {
    SqlIdentifier name = in.accept(CONSTRAINT) ? in.SimpleIdentifier() : null;
    List<SqlIdentifier> self = List.of(column.name);
    SqlToken first = in.peek(1);
    switch (first.kind) {
      case NOT -> {
        in.next();
        if (in.accept(DEFERRABLE)) {
          return true;
        }
        in.expect(NULL);
        column.nullable = nullability(column, false, first);
      }
      case NULL -> {
        in.next();
        column.nullable = nullability(column, true, first);
      }
      case DEFAULT_ -> {
        in.next();
        if (column.defaultValue != null || column.filling != ColumnDescriptor.Filling.DEFAULT) {
          throw in.invalid(
              (column.filling.isGenerated()
                      ? "both default and generation expression specified for column \""
                      : column.serial
                          ? "both default and identity specified for column \""
                          : "multiple default values specified for column \"")
                  + column.name.getSimple()
                  + "\"",
              first);
        }
        column.defaultValue = statements.defaultValue(column.type);
      }
      case PRIMARY -> {
        in.next();
        in.expect("key");
        column.constraints.add(primaryKey(name, self));
      }
      case UNIQUE -> {
        in.next();
        boolean notDistinct = nullsNotDistinct();
        column.constraints.add(unique(name, self, notDistinct));
      }
      case CHECK -> column.constraints.add(check(name));
      case REFERENCES -> column.constraints.add(reference(name, self));
      case COLLATE -> {
        in.next();
        column.type = CollationParser.collated(column.type, in);
      }
      case DEFERRABLE, INITIALLY -> {
        if (timing().isDeferrable()) {
          statements.ignored.add(Ignored.DEFERRAL.of(in.textSince(first)));
        }
      }
      default -> {
        if (in.word(1, "options") && in.peek(2).kind == LPAREN) {
          throw in.unsupported("OPTIONS of a foreign table", first);
        }
        if (!in.word(1, "generated")) {
          if (name != null) {
            throw in.syntaxError(first);
          }
          return false;
        }
        generated(column);
      }
    }
    return true;
  }

  private Boolean nullability(ColumnState column, boolean nullable, SqlToken at) {
    if (column.nullable != null && column.nullable != nullable) {
      throw in.invalid(
          "conflicting NULL/NOT NULL declarations for column \"" + column.name.getSimple() + "\"",
          at);
    }
    return nullable;
  }

  private void generated(ColumnState column) throws ParseException {
    in.expect("generated");
    boolean always = in.accept("always");
    if (!always) {
      in.expect("by");
      in.expect(DEFAULT_);
    }
    in.expect(AS);
    ColumnDescriptor.Filling filling =
        always
            ? ColumnDescriptor.Filling.IDENTITY_ALWAYS
            : ColumnDescriptor.Filling.IDENTITY_BY_DEFAULT;
    boolean identity = in.accept("identity");
    if (column.defaultValue != null) {
      throw in.invalid(
          (identity
                  ? "both default and identity specified for column \""
                  : "both default and generation expression specified for column \"")
              + column.name.getSimple()
              + "\"",
          in.peek(0));
    }
    if (identity) {
      column.serial = true;
      column.filling = filling;
      column.sequence = identityOptions();
      return;
    }
    if (!always) {
      throw in.invalid("for a generated column, GENERATED ALWAYS must be specified", in.peek(0));
    }
    if (column.filling.isIdentity()) {
      throw in.invalid(
          "both identity and generation expression specified for column \""
              + column.name.getSimple()
              + "\"",
          in.peek(0));
    }
    in.expect(LPAREN);
    column.defaultValue = statements.expression("column generation expression");
    in.expect(RPAREN);
    if (in.accept("stored")) {
      column.filling = ColumnDescriptor.Filling.GENERATED;
    } else {
      in.accept("virtual");
      column.filling = ColumnDescriptor.Filling.GENERATED_VIRTUAL;
    }
  }

  /// Reads the optional parentheses after AS IDENTITY.
  Ddl.@Nullable SequenceOptions identityOptions() throws ParseException {
    if (!in.accept(LPAREN)) {
      return null;
    }
    Ddl.SequenceOptions options = new SequenceParser(statements).options();
    if (options.restart() || options.ownedBy() != null) {
      statements.ignored.add(
          Ignored.IDENTITY_OPTION.of(options.restart() ? "RESTART" : "OWNED BY"));
    }
    in.expect(RPAREN);
    return options;
  }

  private boolean nullsNotDistinct() {
    if (!in.accept("nulls")) {
      return false;
    }
    boolean not = in.accept(NOT);
    in.expect(DISTINCT);
    return not;
  }

  /// CONSTRAINT name and what follows, or the constraint alone.
  TableConstraint tableConstraint() throws ParseException {
    notValid = false;
    ofTable = true;
    TableConstraint constraint = constraintWithTiming();
    notValid |= in.accept("not", "valid");
    ofTable = false;
    return constraint;
  }

  /// Whether the last table constraint has NOT VALID. That means nothing for a new table.
  boolean isNotValid() {
    return notValid;
  }

  private TableConstraint constraintWithTiming() throws ParseException {
    SqlIdentifier name = in.accept(CONSTRAINT) ? in.SimpleIdentifier() : null;
    SqlToken first = in.peek(1);
    return switch (first.kind) {
      case PRIMARY -> {
        in.next();
        in.expect("key");
        if (in.at(USING)) {
          yield usingIndex(name, true);
        }
        List<SqlIdentifier> columns = statements.columnList();
        yield primaryKey(name, columns);
      }
      case UNIQUE -> {
        in.next();
        if (in.at(USING)) {
          yield usingIndex(name, false);
        }
        boolean notDistinct = nullsNotDistinct();
        List<SqlIdentifier> columns = statements.columnList();
        yield unique(name, columns, notDistinct);
      }
      case CHECK -> {
        TableConstraint check = check(name);
        do {
          if (timing().isDeferrable()) {
            throw in.unsupported("a DEFERRABLE check constraint", first);
          }
        } while (in.accept("no", "inherit"));
        yield check;
      }
      case FOREIGN -> {
        in.next();
        in.expect("key");
        List<SqlIdentifier> columns = statements.columnList();
        yield reference(name, columns);
      }
      default -> {
        if (in.word(1, "exclude")) {
          yield ExclusionParser.parse(name, statements);
        }
        throw in.syntaxError(first);
      }
    };
  }

  private TableConstraint usingIndex(@Nullable SqlIdentifier name, boolean primaryKey)
      throws ParseException {
    in.expect(USING);
    in.expect("index");
    SqlIdentifier index = in.SimpleIdentifier();
    return new TableConstraint.UsingIndex(name, index, primaryKey, timing());
  }

  private TableConstraint primaryKey(@Nullable SqlIdentifier name, List<SqlIdentifier> columns)
      throws ParseException {
    return new TableConstraint.PrimaryKey(name, columns, included(), indexOptions(), timing());
  }

  private TableConstraint unique(
      @Nullable SqlIdentifier name, List<SqlIdentifier> columns, boolean notDistinct)
      throws ParseException {
    return new TableConstraint.Unique(
        name, columns, included(), indexOptions(), notDistinct, timing());
  }

  private List<SqlIdentifier> included() throws ParseException {
    return in.accept("include") ? statements.columnList() : List.of();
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

  /// NOT DEFERRABLE, DEFERRABLE, INITIALLY ..., in any order.
  ForeignKey.Timing timing() {
    Boolean deferrable = null;
    Boolean deferred = null;
    while (true) {
      if (in.at(NOT) && in.peek(2).kind == DEFERRABLE) {
        in.next();
        in.next();
        deferrable = StatementParser.requireNoConflict(deferrable, false);
      } else if (ofTable && in.accept("not", "valid")) {
        notValid = true;
      } else if (in.accept(DEFERRABLE)) {
        deferrable = StatementParser.requireNoConflict(deferrable, true);
      } else if (in.accept(INITIALLY)) {
        deferred = StatementParser.requireNoConflict(deferred, in.accept("deferred"));
        if (deferred) {
          deferrable = StatementParser.requireNoConflict(deferrable, true);
        } else {
          in.expect("immediate");
        }
      } else {
        return Boolean.TRUE.equals(deferred)
            ? ForeignKey.Timing.INITIALLY_DEFERRED
            : Boolean.TRUE.equals(deferrable)
                ? ForeignKey.Timing.INITIALLY_IMMEDIATE
                : ForeignKey.Timing.NOT_DEFERRABLE;
      }
    }
  }

  private TableConstraint check(@Nullable SqlIdentifier name) throws ParseException {
    in.expect(CHECK);
    in.expect(LPAREN);
    Statement.Expression condition = statements.expression("check constraint");
    in.expect(RPAREN);
    if (in.accept("no")) {
      in.expect("inherit");
    }
    return new TableConstraint.Check(name, condition);
  }

  private TableConstraint reference(@Nullable SqlIdentifier name, List<SqlIdentifier> columns)
      throws ParseException {
    in.expect(REFERENCES);
    SqlIdentifier table = statements.name();
    List<SqlIdentifier> referenced = statements.optionalColumnList();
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
    return new TableConstraint.Reference(
        name,
        columns,
        table,
        referenced,
        onDelete == null ? ForeignKey.Action.NO_ACTION : onDelete,
        onUpdate == null ? ForeignKey.Action.NO_ACTION : onUpdate,
        matchFull,
        timing(),
        setOnDelete);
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
