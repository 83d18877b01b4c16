package io.massifdb.importer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/// What a later run needs in order to resume. It lies in a schema of the target's database, so it
/// commits together with the work that it describes.
final class ImportState {
  static final String ANY_READ = "SELECT count(*) FROM massif_import.state";

  /// The setting of the target's database that remains when the schema is gone.
  private static final String COMPLETED = "massif_import.completed_from";

  private static final String FEWER_RIGHTS = "FEWER_RIGHTS";

  /// The [Omissions] of the first command, which hold for the later ones.
  record Choices(Scope scope, boolean fewerRights) {}

  enum Phase {
    /// The target's database is missing, or has no import.
    NONE,
    /// Roles and schema exist at the target.
    SCHEMA_CREATED,
    /// The subscription copies or follows.
    SUBSCRIBED,
    /// As before, but the import may have closed the source.
    CLOSING,
    /// The target has everything and belongs to the application. There is no way back from here.
    SWITCHED,
    /// The subscription, the slot and this state are removed.
    COMPLETE
  }

  private final Servers servers;
  private final Server target;
  private final String sourceId;

  ImportState(Servers servers, String sourceId) {
    this.servers = servers;
    this.target = servers.target();
    this.sourceId = sourceId;
  }

  Phase phase() throws ImportException {
    if (!servers.targetExists()) {
      return Phase.NONE;
    }
    if (!target.holds("to_regclass('massif_import.state') IS NOT NULL")) {
      boolean complete =
          target.holds(
              """
              EXISTS (SELECT FROM pg_db_role_setting s JOIN pg_database d ON d.oid = s.setdatabase
                WHERE d.datname = current_database() AND %s = ANY (s.setconfig))\
              """
                  .formatted(Sql.literal(COMPLETED + "=" + sourceId)));
      return complete ? Phase.COMPLETE : Phase.NONE;
    }
    // The lock waits for a cut-over whose commit is still under way.
    List<String> state =
        target.rows("SELECT source, phase FROM massif_import.state FOR UPDATE").getFirst();
    if (!state.get(0).equals(sourceId)) {
      throw new ImportException(
          "the target's database " + Sql.name(target.database()) + " is importing another source");
    }
    return Phase.valueOf(state.get(1).toUpperCase(Locale.ROOT));
  }

  void enter(Phase phase) throws ImportException {
    target.run("UPDATE massif_import.state SET phase = " + literal(phase));
  }

  private static String literal(Phase phase) {
    return Sql.literal(phase.name().toLowerCase(Locale.ROOT));
  }

  /// Runs before the dump, whose default privileges must not open these tables to others.
  void create(SchemaFingerprint schema, List<String> atCutOver, Choices choices)
      throws ImportException {
    target.run(
        """
        CREATE SCHEMA massif_import;
        CREATE TABLE massif_import.state (id text PRIMARY KEY, source text, phase text);
        CREATE TABLE massif_import.objects (object text, digest text);
        CREATE TABLE massif_import.at_cut_over (place int PRIMARY KEY, statement text);
        CREATE TABLE massif_import.globals (digest text PRIMARY KEY, place int, undo text);
        CREATE TABLE massif_import.choices (kind text, home text, name text);
        INSERT INTO massif_import.state VALUES ('%s', %s, %s)\
        """
            .formatted(UUID.randomUUID(), Sql.literal(sourceId), literal(Phase.SCHEMA_CREATED)));
    insert(
        "objects",
        schema.digests().entrySet().stream()
            .map(it -> List.of(it.getKey(), it.getValue()))
            .toList());
    List<List<String>> statements = new ArrayList<>();
    for (String statement : atCutOver) {
      statements.add(List.of(Integer.toString(statements.size()), statement));
    }
    insert("at_cut_over", statements);
    insert(
        "choices",
        choices.scope().exclusions().stream()
            .map(it -> List.of(it.kind().name(), it.schema(), it.name()))
            .toList());
    if (choices.fewerRights()) {
      insert("choices", List.of(List.of(FEWER_RIGHTS, "", "")));
    }
  }

  Choices choices() throws ImportException {
    Set<Scope.Exclusion> exclusions = new HashSet<>();
    boolean fewerRights = false;
    // An import that release 0.2.0 has begun has no such table.
    if (target.holds("to_regclass('massif_import.choices') IS NOT NULL")) {
      for (List<String> row : target.rows("SELECT kind, home, name FROM massif_import.choices")) {
        if (row.get(0).equals(FEWER_RIGHTS)) {
          fewerRights = true;
        } else {
          exclusions.add(
              new Scope.Exclusion(Scope.Kind.valueOf(row.get(0)), row.get(1), row.get(2)));
        }
      }
    }
    return new Choices(new Scope(exclusions), fewerRights);
  }

  /// Tells this import from another one of the same source.
  String id() throws ImportException {
    return target.value("SELECT id FROM massif_import.state");
  }

  SchemaFingerprint schema() throws ImportException {
    return SchemaFingerprint.of(target.rows("SELECT object, digest FROM massif_import.objects"));
  }

  List<String> atCutOver() throws ImportException {
    return target.column("SELECT statement FROM massif_import.at_cut_over ORDER BY place");
  }

  /// The statements about roles and the database that have run, the last one first.
  List<Globals.Applied> globals() throws ImportException {
    return target
        .rows("SELECT digest, undo FROM massif_import.globals ORDER BY place DESC")
        .stream()
        .map(row -> new Globals.Applied(row.get(0), row.get(1)))
        .toList();
  }

  /// @param applied the first one first
  void storeGlobals(List<Globals.Applied> applied) throws ImportException {
    List<List<String>> rows = new ArrayList<>();
    for (Globals.Applied one : applied) {
      rows.add(List.of(one.digest(), Integer.toString(rows.size()), one.undo()));
    }
    target.run("DELETE FROM massif_import.globals");
    insert("globals", rows);
  }

  private void insert(String table, List<List<String>> rows) throws ImportException {
    for (List<List<String>> batch : Sql.batches(rows)) {
      target.run(
          batch.stream()
              .map(
                  row -> row.stream().map(Sql::literal).collect(Collectors.joining(", ", "(", ")")))
              .collect(
                  Collectors.joining(", ", "INSERT INTO massif_import." + table + " VALUES ", "")));
    }
  }

  void complete() throws ImportException {
    target.run(
        "BEGIN; DROP SCHEMA massif_import CASCADE; ALTER DATABASE %s SET %s = %s; COMMIT"
            .formatted(Sql.name(target.database()), COMPLETED, Sql.literal(sourceId)));
  }

  void discard() throws ImportException {
    target.run("DROP SCHEMA massif_import CASCADE");
  }
}
