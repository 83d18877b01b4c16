package io.massifdb.sqlfrontend.parser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.IntervalFields;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Expr;
import io.massifdb.sqlfrontend.tree.LockingClause;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import io.massifdb.sqlfrontend.tree.RowLock;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.testkit.script.ScriptRunner;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SqlParserTest {
  private static Statement one(String sql) {
    return SqlParser.parseOne(sql).statement();
  }

  /// The tree without positions, which parentheses shift.
  private static String expression(String sql) {
    return SqlParser.parseExpression(sql).node().toString().replaceAll(", position=\\d+", "");
  }

  private static void assertReadAs(String sql, String meant) {
    assertThat(expression(sql)).isEqualTo(expression(meant));
  }

  private static String string(String sql) {
    return ((Expr.Literal) SqlParser.parseExpression(sql).node()).text();
  }

  /// The answers are those of PostgreSQL 15 to the same text.
  @Test
  void errorsSayWhatAndWhere() {
    run("errors.txt");
  }

  /// PostgreSQL's grammar has these forms, so none of them is a syntax error.
  @Test
  void whatIsLeftOutIsNamed() {
    run("unsupported.txt");
  }

  private static void run(String script) {
    ScriptRunner.run(
        Path.of("src/test/resources/parser", script),
        directive -> {
          try {
            return SqlParser.parse(directive.input()).toString();
          } catch (SqlException e) {
            return e.state() + " at " + e.position() + ": " + e.message();
          }
        });
  }

  @Test
  void positionsCountCharactersAndNotUtf16Units() {
    SqlException error =
        catchThrowableOfType(SqlException.class, () -> SqlParser.parse("select '😀' frm t"));
    assertThat(error.position()).isEqualTo(16);
  }

  @Test
  void castsBindTighterThanEveryOtherOperator() {
    assertReadAs("a + b::int", "a + (CAST(b AS integer))");
    assertReadAs("-a::int", "-(a::int)");
    assertThat(expression("-a::int")).isNotEqualTo(expression("(-a)::int"));
  }

  @Test
  void operatorsHavePostgresPrecedence() {
    assertReadAs("1 + 2 * 3", "1 + (2 * 3)");
    assertReadAs("a or b and not c = d", "a or (b and (not (c = d)))");
    assertReadAs("a || b + c", "a || (b + c)");
    assertReadAs("a = b is null", "(a = b) is null");
    assertReadAs("2 ^ 3 ^ 2", "(2 ^ 3) ^ 2");
  }

  @Test
  void stringsInAllTheirForms() {
    assertThat(string("'it''s'")).isEqualTo("it's");
    assertThat(string("e'a\\n\\u0041\\x42'")).isEqualTo("a\nAB");
    assertThat(string("$$it's$$")).isEqualTo("it's");
    assertThat(string("$q$a$$b$q$")).isEqualTo("a$$b");
    assertThat(string("'a'\n  'b'")).isEqualTo("ab");
    assertThat(string("U&'\\0041\\+000042'")).isEqualTo("AB");
  }

  @Test
  void wordsThatAreNotReservedAreNames() {
    one(
        "select year, month, date, value, name, count, \"left\", exists, \"select\" from start as"
            + " end1");
    one("select left('abc', 2), right('abc', 1), row(1, 2), t.select from t");
    one("create table value (date date, timestamp timestamp, count int, type text, key int)");
  }

  @Test
  void namesAreLowerCasedQuotedOnesAreNotAndLongOnesAreCut() {
    Ddl.CreateTable table = (Ddl.CreateTable) one("create table Foo (\"Bar\" INT, BAZ Text)");
    assertThat(table.name().getSimple()).isEqualTo("foo");
    assertThat(table.columns())
        .extracting(it -> it.name().getSimple())
        .containsExactly("Bar", "baz");
    ParsedStatement cut = SqlParser.parseOne("select 1 as " + "é".repeat(40));
    assertThat(cut.notices()).hasSize(1).first().asString().contains("will be truncated to");
    assertThat(cut.statement().toString()).contains("é".repeat(31)).doesNotContain("é".repeat(32));
  }

  @Test
  void aStringOfStatementsIsSplit() {
    List<ParsedStatement> statements =
        SqlParser.parse("select ';' ; ; begin; insert into t values ($2) ;-- end");
    assertThat(statements)
        .extracting(ParsedStatement::sql)
        .containsExactly("select ';'", "begin", "insert into t values ($2)");
    assertThat(statements.getLast().offset()).isEqualTo(22);
    assertThat(statements.getLast().parameterCount()).isEqualTo(2);
    assertThat(SqlParser.parse("  ;; -- nothing")).isEmpty();
  }

  @Test
  void deepNestingIsAnErrorAndNotACrash() {
    String parentheses = "select " + "(".repeat(10_000) + "1" + ")".repeat(10_000);
    assertThatThrownBy(() -> SqlParser.parse(parentheses))
        .isInstanceOfSatisfying(
            SqlException.class,
            error -> assertThat(error.state()).isEqualTo(SqlState.STATEMENT_TOO_COMPLEX));
    String negations = "select " + "not ".repeat(200_000) + "true";
    assertThatThrownBy(() -> SqlParser.parse(negations))
        .isInstanceOfSatisfying(
            SqlException.class,
            error -> assertThat(error.state()).isEqualTo(SqlState.STATEMENT_TOO_COMPLEX));
  }

  @Test
  void typesWithAllTheirWords() {
    Ddl.CreateTable table =
        (Ddl.CreateTable)
            one(
                "create table t (a serial, b character varying(5), c double precision,"
                    + " d timestamp(3) with time zone, e numeric(8,2)[], f time without time zone,"
                    + " g bigserial primary key, h char, i interval day to second(2), j \"char\")");
    assertThat(table.columns())
        .extracting(Ddl.ColumnDefinition::type)
        .containsExactly(
            SqlType.INT4,
            SqlType.varchar(5),
            SqlType.FLOAT8,
            new SqlType(SqlType.TIMESTAMPTZ.kind(), 3, -1, null),
            SqlType.declaredArray(SqlType.numeric(8, 2)),
            SqlType.TIME,
            SqlType.INT8,
            SqlType.character(1),
            new SqlType(SqlType.INTERVAL.kind(), 2, IntervalFields.of("day", "second"), null),
            SqlType.named(List.of("char")));
    assertThat(table.columns().getFirst().serial()).isTrue();
    assertThat(table.constraints()).hasSize(1);
  }

  @Test
  void defaultsAndChecksKeepTheirText() {
    Ddl.CreateTable table =
        (Ddl.CreateTable)
            one("create table t (a int default  1 + 2 not null, check (a > 0 and a < 10))");
    Ddl.ColumnDefinition column = table.columns().getFirst();
    assertThat(column.defaultValue())
        .isNotNull()
        .extracting(Statement.Expression::sql)
        .isEqualTo("1 + 2");
    assertThat(column.nullable()).isFalse();
    assertThat(((Ddl.TableConstraint.Check) table.constraints().getFirst()).condition().sql())
        .isEqualTo("a > 0 and a < 10");
  }

  @Test
  void locksLimitsAndOffsetsInAnyOrder() {
    Statement.Query query =
        (Statement.Query)
            one("select * from t a offset 2 limit 3 for no key update of a skip locked");
    assertThat(query.node().locks())
        .extracting(LockingClause::lock)
        .containsExactly(new RowLock(RowLock.Strength.NO_KEY_UPDATE, RowLock.Wait.SKIP_LOCKED));
    assertThat(query.node().offset()).isEqualTo(Expr.Literal.integer(2, 26));
    assertThat(query.node().limit()).isEqualTo(Expr.Literal.integer(3, 34));
  }
}
