package io.massifdb.sqltests.subscription;

import io.massifdb.sqltests.changefeed.History;
import io.massifdb.sqltests.changefeed.History.Kind;
import io.massifdb.sqltests.changefeed.History.Step;
import io.massifdb.sqltests.changefeed.HistoryGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

/// Generates a [SubscriberCase] from a seed. It mixes a [History] with writes to [TypedTable]s, and
/// gives the subscriber its own types, columns, triggers, partitions and settings.
final class SubscriberGenerator {
  private static final int EPISODES = 40;

  /// `noted` has what triggers saw. Its rows from the first copy have no `place`.
  private static final List<String> ROUTINES =
      List.of(
          "CREATE SEQUENCE places START 7000000000",
          "CREATE TABLE noted (place bigint, entry text)",
          "CREATE FUNCTION brief(line text) RETURNS text LANGUAGE sql IMMUTABLE AS"
              + " $$ SELECT left(regexp_replace(line, '70000[0-9]{5}', 'place'), 150) $$",
          """
          CREATE FUNCTION log() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            INSERT INTO public.noted (entry) VALUES (concat_ws(' ', TG_TABLE_NAME, TG_NAME, TG_WHEN,
              TG_OP, public.brief(OLD::text), public.brief(NEW::text)));
            IF TG_OP = 'DELETE' THEN RETURN OLD; END IF;
            RETURN NEW;
          END $$\
          """,
          "CREATE FUNCTION skip() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NULL; END'",
          "CREATE FUNCTION mark() RETURNS trigger LANGUAGE plpgsql AS"
              + " $$ BEGIN NEW.marks := coalesce(NEW.marks, 0) + 1; RETURN NEW; END $$",
          "CREATE FUNCTION negate() RETURNS trigger LANGUAGE plpgsql AS"
              + " $$ BEGIN NEW.stamp := -NEW.stamp; RETURN NEW; END $$");

  private final Random random;
  private final String database;
  private final boolean newerSql;
  private final List<String> publisher = new ArrayList<>();
  private final List<String> subscriber = new ArrayList<>();
  private final List<String> observers = new ArrayList<>();
  private final List<TypedTable> typed = new ArrayList<>();
  private final List<String> published = new ArrayList<>();

  /// The tables with a default from the sequence `places`.
  private final List<String> placed = new ArrayList<>();

  private SubscriberGenerator(long seed, boolean newerSql) {
    this.newerSql = newerSql;
    this.random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
    this.database = "compared_" + Long.toUnsignedString(seed);
  }

  /// @param newerSql whether the case may use the SQL of PostgreSQL 16 to 18
  static SubscriberCase generate(long seed, boolean newerSql) {
    return new SubscriberGenerator(seed, newerSql).of(seed);
  }

  private SubscriberCase of(long seed) {
    History history =
        HistoryGenerator.generate(
            seed,
            random.nextInt(3) == 0
                ? HistoryGenerator.Scope.PUBLICATIONS
                : HistoryGenerator.Scope.ROWS,
            EPISODES,
            newerSql);
    publisher.addAll(history.schema());
    // The history changes `p` and `q`, but nobody reads them.
    publisher.addAll(
        history.setup().stream().filter(it -> !it.startsWith("CREATE PUBLICATION")).toList());
    publisher.addAll(List.of("CREATE PUBLICATION p", "CREATE PUBLICATION q"));
    publisher.add("CREATE SEQUENCE stamps");
    subscriber.addAll(ColumnPair.TYPES);
    subscriber.addAll(ROUTINES);
    subscriber.addAll(history.schema());
    observers.add("ALTER TABLE noted ALTER place SET DEFAULT nextval('places')");
    settings();
    historyTables();
    for (int i = 0; i < 4; i++) {
      TypedTable table = typedTable("typed" + i, false);
      typed.add(table);
      published.add(table.name);
      vary(table.name, table.hasLocalKey());
      if (random.nextInt(6) == 0) {
        trigger(subscriber, table.name, "BEFORE UPDATE", "NEW.id % 4 = 0", "negate");
      }
    }
    sharedTree();
    if (newerSql) {
      periods();
    }
    TypedTable again = typedTable("again", true);
    publisher.add(
        "CREATE PUBLICATION compared FOR TABLE %s WITH (publish_via_partition_root = %s)"
            .formatted(String.join(", ", published), random.nextBoolean()));
    if (newerSql && random.nextBoolean()) {
      publisher.add("ALTER PUBLICATION compared SET (publish_generated_columns = stored)");
    }
    publisher.add("CREATE PUBLICATION again FOR TABLE again");
    observers.addFirst(census());
    return new SubscriberCase(
        seed,
        database,
        publisher,
        subscriber,
        random.nextInt(3) == 0 ? List.of(again.insert(), again.insert()) : List.of(),
        observers,
        random.nextBoolean(),
        steps(history),
        queries());
  }

  private void settings() {
    String zone = "TimeZone = " + pick("'Asia/Tokyo'", "'America/New_York'", "'Asia/Kolkata'");
    for (String setting :
        List.of(
            zone,
            "DateStyle = " + pick("'SQL, DMY'", "'German'", "'ISO, DMY'"),
            "IntervalStyle = " + pick("sql_standard", "iso_8601", "postgres_verbose"),
            "extra_float_digits = " + pick("0", "-3"),
            "app.tenant = 'north'")) {
      if (random.nextBoolean()) {
        subscriber.add(alterSettings(database) + setting);
      }
    }
    for (String setting :
        List.of(
            "TimeZone = " + pick("'Pacific/Auckland'", "'America/Los_Angeles'"),
            "IntervalStyle = sql_standard",
            "extra_float_digits = -2")) {
      if (random.nextInt(3) == 0) {
        publisher.add(alterSettings(database + "_source") + setting);
      }
    }
  }

  private String alterSettings(String name) {
    return pick("ALTER DATABASE ", "ALTER ROLE massif IN DATABASE ") + name + " SET ";
  }

  /// Each table costs PostgreSQL a worker for its copy, so a case has only some.
  private void historyTables() {
    for (String unit : List.of("keyed", "keyless", "coded", "whole", "parent,child", "trail")) {
      if (random.nextInt(5) >= 2) {
        continue;
      }
      for (String table : List.of(unit.split(","))) {
        published.add(table);
        if (random.nextBoolean()) {
          subscriber.add(
              "ALTER TABLE %s ALTER n TYPE %s, ALTER v TYPE %s"
                  .formatted(
                      table,
                      pick("numeric(6, 1)", "float4", "char(5)"),
                      pick("citext", "varchar(4000)", "text")));
        }
        vary(table, !table.equals("keyless") && !table.equals("trail"));
        if (random.nextInt(5) == 0) {
          trigger(subscriber, table, "BEFORE DELETE", "OLD.id % 2 = 0", "skip");
        }
      }
    }
  }

  private TypedTable typedTable(String name, boolean keyless) {
    TypedTable table = new TypedTable(name, random, keyless);
    publisher.add(table.onPublisher());
    for (int i = 0; i < 5; i++) {
      publisher.add(table.insert());
    }
    subscriber.addAll(table.onSubscriber());
    return table;
  }

  /// Two tables of the publisher are a table and its partition on the subscriber.
  private void sharedTree() {
    publisher.add("CREATE TABLE trunk (id int PRIMARY KEY, n int)");
    publisher.add("CREATE TABLE twig (id int PRIMARY KEY, n int)");
    publisher.add("INSERT INTO trunk VALUES (1, 0), (2, 0), (3, 0)");
    subscriber.add("CREATE TABLE trunk (id int PRIMARY KEY, n int) PARTITION BY LIST (id)");
    subscriber.add("CREATE TABLE twig PARTITION OF trunk DEFAULT");
    published.addAll(List.of("trunk", "twig"));
  }

  /// The replica identity is a temporal key. The publisher computes `twice` and may send it, and
  /// each side computes its own `width`.
  private void periods() {
    String create =
        "CREATE TABLE periods (room int4range, during int4range, id int, twice int %s, width int"
            + " GENERATED ALWAYS AS (upper(during) - %s), PRIMARY KEY (room, during WITHOUT"
            + " OVERLAPS))";
    publisher.add(create.formatted("GENERATED ALWAYS AS (id * 2) STORED", "lower(during)"));
    publisher.add("INSERT INTO periods VALUES ('[1,2)', '[0,3)', 1), ('[1,2)', '[5,8)', 2)");
    subscriber.add(create.formatted(pick("", "DEFAULT -1"), pick("lower(during)", "id")));
    published.add("periods");
    vary("periods", true);
  }

  /// A write that would overlap another period does nothing, so that the history goes on.
  private String writePeriod() {
    int from = random.nextInt(12);
    String period = "int4range(%d, %d)".formatted(from, from + 1 + random.nextInt(3));
    String row = " WHERE during @> " + random.nextInt(12);
    return pick(
        "INSERT INTO periods VALUES ('[1,2)', %s, %d) ON CONFLICT DO NOTHING"
            .formatted(period, from),
        "UPDATE periods p SET during = %s%s AND NOT EXISTS (SELECT FROM periods WHERE during && %1$s AND during <> p.during)"
            .formatted(period, row),
        "UPDATE periods SET id = id + 1" + row,
        "DELETE FROM periods" + row);
  }

  /// Without a key PostgreSQL compares the local columns too, and then finds no row. So only a
  /// table with a key gets further columns.
  private void vary(String table, boolean hasKey) {
    if (hasKey && random.nextInt(3) == 0) {
      subscriber.add(
          "ALTER TABLE %s ADD setting text DEFAULT concat(current_setting('app.tenant', true),"
                  .formatted(table)
              + " to_timestamp(0), make_interval(days => 1, hours => 2))");
    }
    if (hasKey && random.nextInt(3) == 0) {
      placed.add(table);
      subscriber.add("ALTER TABLE " + table + " ADD place bigint");
      observers.add("ALTER TABLE " + table + " ALTER place SET DEFAULT nextval('places')");
    }
    if (hasKey && random.nextInt(6) == 0) {
      subscriber.add("ALTER TABLE " + table + " ADD census text");
      observers.add("ALTER TABLE " + table + " ALTER census SET DEFAULT census()");
    }
    if (random.nextBoolean()) {
      return;
    }
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      switch (random.nextInt(7)) {
        case 0 -> trigger(subscriber, table, "BEFORE INSERT OR UPDATE OR DELETE", "true", "log");
        case 1 -> trigger(subscriber, table, "AFTER INSERT OR UPDATE OR DELETE", "true", "log");
        case 2 -> trigger(subscriber, table, "BEFORE INSERT", "NEW.id % 5 = 0", "skip");
        case 3 ->
            trigger(
                subscriber, table, "BEFORE UPDATE", "NEW.id = OLD.id AND NEW.id % 3 = 0", "skip");
        case 4 -> trigger(observers, table, "AFTER INSERT OR DELETE", "true", "tally");
        case 5 -> trigger(subscriber, table, "AFTER UPDATE OF id", "true", "log");
        default -> {
          if (hasKey) {
            subscriber.add("ALTER TABLE " + table + " ADD IF NOT EXISTS marks int");
            trigger(subscriber, table, "BEFORE INSERT OR UPDATE", "true", "mark");
          }
        }
      }
    }
  }

  private void trigger(
      List<String> statements, String table, String event, String condition, String routine) {
    String name = routine + (subscriber.size() + observers.size());
    statements.add(
        "CREATE TRIGGER %s %s ON %s FOR EACH ROW WHEN (%s) EXECUTE FUNCTION %s()"
            .formatted(name, event, table, condition, routine));
    statements.add(
        "ALTER TABLE %s ENABLE %s TRIGGER %s"
            .formatted(table, pick("ALWAYS", "ALWAYS", "REPLICA", "REPLICA", ""), name));
  }

  /// Defines routines that see whether the changes of other tables have been written.
  private String census() {
    String sums =
        typed.stream()
            .map(it -> "(SELECT sum(stamp) FROM public." + it.name + ")")
            .collect(Collectors.joining(", '/', "));
    return """
    CREATE FUNCTION census() RETURNS text LANGUAGE plpgsql AS $$ BEGIN RETURN concat(%s); END $$;
    CREATE FUNCTION tally() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
      INSERT INTO public.noted (entry) VALUES (public.census());
      RETURN NULL;
    END $$\
    """
        .formatted(sums);
  }

  private List<Step> steps(History history) {
    List<Step> steps = new ArrayList<>();
    for (List<Step> transaction : history.transactions()) {
      for (Step step : transaction) {
        steps.add(step);
        for (int left = random.nextInt(3); left > 0; left--) {
          steps.add(new Step(Kind.UNORDERED_ROWS, ownWrite()));
        }
      }
    }
    return steps;
  }

  private String ownWrite() {
    if (newerSql && random.nextInt(5) == 0) {
      return writePeriod();
    }
    if (random.nextInt(8) > 0) {
      return typed.get(random.nextInt(typed.size())).write();
    }
    boolean down = random.nextBoolean();
    return "WITH gone AS (DELETE FROM %s WHERE id = %d RETURNING *) INSERT INTO %s SELECT id, n + 1 FROM gone"
        .formatted(down ? "trunk" : "twig", 1 + random.nextInt(3), down ? "twig" : "trunk");
  }

  /// Sequences may leave gaps, so only the order of their numbers is compared.
  private List<String> queries() {
    List<String> queries = new ArrayList<>();
    List<String> tables = new ArrayList<>(published);
    tables.add("again");
    for (String table : tables) {
      queries.add(
          sorted(
              "SELECT concat(tableoid::regclass, ' ', to_jsonb(t) - 'place') AS line FROM %s t"
                  .formatted(table)));
    }
    queries.add(sorted("SELECT entry AS line FROM noted WHERE place IS NULL"));
    queries.add(
        "SELECT entry FROM (SELECT place, entry FROM noted%s) drawn WHERE place IS NOT NULL ORDER BY place"
            .formatted(
                placed.stream()
                    .map(it -> " UNION ALL SELECT place, '%s ' || id FROM %1$s".formatted(it))
                    .collect(Collectors.joining())));
    return queries;
  }

  private static String sorted(String query) {
    return "SELECT line FROM (" + query + ") lines ORDER BY line COLLATE \"C\"";
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
