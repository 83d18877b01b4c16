package io.massifdb.sqlengine.statement.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.expression.SqlException;
import io.massifdb.sqlengine.state.audit.AuditEvent;
import io.massifdb.sqlengine.state.audit.SessionAudit;
import io.massifdb.sqlfrontend.lexer.Redaction;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The texts that logs, traces, the audit log and views of sessions get of a statement.
class BackupSecretsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "BACKUP INTO '/b' WITH encryption_passphrase = 'hunter2'",
        "backup table t into latest in $$s3://b?AWS_SECRET_ACCESS_KEY=hunter2$$",
        "SHOW /* a */ BACKUPS IN 's3://key:hunter2@b'",
        "SHOW BACKUP FROM LATEST IN '/b' WITH passphrase = E'hunter2'",
        "RESTORE FROM LATEST IN 's3://b?AWS_SESSION_TOKEN=hunter2' AS OF SYSTEM TIME '-1s'"
      })
  void noTextHasTheSecret(String sql) {
    assertThat(Redaction.withoutSecrets(sql)).contains("'***'").doesNotContain("hunter2");
    for (String state : List.of("00000", "58030", "42601")) {
      assertThat(ShownText.of(sql, new SqlStateCode(state))).doesNotContain("hunter2");
    }
    ParsedStatement parsed = SqlParser.parseOne(sql);
    assertThat(parsed.statement().toString()).doesNotContain("hunter2");

    List<AuditEvent> events = new ArrayList<>();
    SessionAudit audit = new SessionAudit();
    audit.start(events::add, UnaryOperator.identity());
    audit.run(parsed, AuditEvent.Kind.ADMIN, () -> {});
    assertThat(events).hasSize(1);
    assertThat(events.toString()).doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "BACKUP INTO '/b' WITH encryption_passphrase = hunter2",
        "BACKUP INTO '/b' WITH encryption_passphrase = 'hunter2",
        "BACKUP 's3://b?AWS_SECRET_ACCESS_KEY=hunter2'",
        "EXPLAIN BACKUP INTO 's3://b?AWS_SECRET_ACCESS_KEY=hunter2'",
        "PREPARE p AS BACKUP INTO 's3://b?AWS_SECRET_ACCESS_KEY=hunter2'"
      })
  void aSyntaxErrorDoesNotQuoteIt(String sql) {
    assertThatThrownBy(() -> SqlParser.parse(sql))
        .isInstanceOf(SqlException.class)
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE backup (restore text DEFAULT 'a')",
        "SELECT 'a' AS backup FROM job",
        "SELECT 'https://example.org:8443/@me', 'ssh://git@example.org:22'",
        "SELECT password FROM users WHERE photo = 's3://b/1.png'"
      })
  void theWordsRemainNames(String sql) {
    assertThat(SqlParser.parse(sql)).hasSize(1);
    assertThat(Redaction.withoutSecrets(sql)).isEqualTo(sql);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DO $$ BEGIN BACKUP INTO '/b' WITH encryption_passphrase = 'hunter2'; END $$",
        "DO $a$ BEGIN EXECUTE format('ALTER ROLE r PASSWORD %L', 'hunter2'); END $a$",
        "SELECT 1; /* nightly */ BACKUP INTO 's3://key:hunter2@b'",
        "CALL back_up('s3://b?AWS_SESSION_TOKEN=hunter2')",
        "CREATE PROCEDURE p() LANGUAGE sql AS 'ALTER ROLE r PASSWORD ''hunter2'''",
        "CREATE ROLE r PASSWORD /* new */ E'hunter2'",
        "alter user r password $$hunter2$$",
        "SELECT follow('postgres://me:hunter2@old/shop')",
        "SELECT follow('postgres://old/shop?password=hunter2')",
        "CALL follow('host=old user=me password=hunter2')",
        "SELECT set_password('r', 'hunter2')"
      })
  void aSecretIsFoundAnywhereInAText(String sql) {
    assertThat(Redaction.withoutSecrets(sql)).contains("'***'").doesNotContain("hunter2");
    assertThat(ShownText.of(sql, new SqlStateCode("00000"))).doesNotContain("hunter2");
  }
}
