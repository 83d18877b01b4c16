package io.massifdb.fuzzer.query;

import io.massifdb.fuzzer.cases.Choices;
import io.massifdb.fuzzer.cases.Tree;
import java.util.ArrayList;
import java.util.List;

/// Cases of [Form#TRIGGERS]: a few changes of a table with random triggers and a deferrable key,
/// then its rows and what the triggers saw. No trigger depends on the order of the rows.
record TriggerForm(Choices choices) {
  private static final String FUNCTION =
      """
      CREATE FUNCTION fired() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN \
      INSERT INTO calls VALUES (concat_ws(' ', TG_NAME, TG_WHEN, TG_LEVEL, TG_OP, OLD, NEW)); \
      IF TG_OP = 'DELETE' THEN RETURN OLD; END IF; \
      IF TG_ARGV[0] = 'skip' AND NEW.v % 3 = 0 THEN RETURN NULL; END IF; \
      IF TG_ARGV[0] = 'raise' THEN NEW.v := NEW.v + 1; END IF; \
      RETURN NEW; END $$\
      """;

  List<Tree> statements() {
    List<String> all = new ArrayList<>();
    all.add("CREATE TABLE calls (line text)");
    all.add(
        "CREATE TABLE watched (id int PRIMARY KEY, v int, place int UNIQUE DEFERRABLE, up int"
            + " REFERENCES watched ON DELETE "
            + choices.any("CASCADE", "SET NULL")
            + ")");
    all.add(
        "INSERT INTO watched VALUES (1, 1, 1, NULL), (2, 3, 2, NULL), (3, NULL, 3, NULL), (4, 4, 4,"
            + " 1)");
    all.add(FUNCTION);
    for (int i = choices.below(3); i >= 0; i--) {
      all.add(trigger("t" + i));
    }
    for (int i = choices.below(3); i >= 0; i--) {
      all.add(change());
    }
    all.add("SELECT w::text FROM watched AS w UNION ALL SELECT line FROM calls");
    return all.stream().<Tree>map(it -> Tree.node("", it)).toList();
  }

  private String trigger(String name) {
    String events =
        choices.any("INSERT", "UPDATE", "UPDATE OF v", "DELETE", "INSERT OR UPDATE OR DELETE");
    String level = choices.percent(25) ? "STATEMENT" : "ROW";
    boolean conditional = level.equals("ROW") && events.startsWith("UPDATE") && choices.percent(50);
    String when =
        conditional
            ? " WHEN ("
                + choices.any("OLD.v < NEW.v", "OLD.* IS DISTINCT FROM NEW.*", "NEW.v IS NULL")
                + ")"
            : "";
    String effect = level.equals("ROW") ? choices.any("", "'skip'", "'raise'") : "";
    return "CREATE TRIGGER %s %s %s ON watched FOR EACH %s%s EXECUTE FUNCTION fired(%s)"
        .formatted(name, choices.any("BEFORE", "AFTER"), events, level, when, effect);
  }

  private String change() {
    int id = 2 + choices.below(5);
    int value = choices.below(7);
    return switch (choices.below(6)) {
      case 0 ->
          "INSERT INTO watched VALUES (%d, %d), (%d, 0) ON CONFLICT (id) DO %s"
              .formatted(id, value, id + 1, choices.any("NOTHING", "UPDATE SET v = excluded.v"));
      case 1 -> "UPDATE watched SET v = v + %d WHERE id <= %d".formatted(value, id);
      case 2 -> "UPDATE watched SET place = %d - place".formatted(id);
      case 3 -> "DELETE FROM watched WHERE id = " + (id - 1);
      case 4 ->
          "MERGE INTO watched USING (VALUES (%d), (9)) AS s (k) ON id = k WHEN MATCHED THEN UPDATE SET v = %d WHEN NOT MATCHED THEN INSERT VALUES (k, k)"
              .formatted(id, value);
      default ->
          "WITH c AS (UPDATE watched SET v = %d WHERE id = %d RETURNING v) INSERT INTO calls SELECT v::text FROM c"
              .formatted(value, id);
    };
  }
}
