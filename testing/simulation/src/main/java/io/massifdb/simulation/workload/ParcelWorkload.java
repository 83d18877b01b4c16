package io.massifdb.simulation.workload;

import io.massifdb.simulation.workload.Connection.Call;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.List;
import java.util.Set;

/// Parcels with tags come, go and move between regions. One trigger copies their tags into a jsonb
/// label, another keeps the weight of each tag in each region, and an index of the labels comes and
/// goes. In every snapshot the tallies, a scan and both GIN indexes agree. Beside that, clients
/// race for the times of docks under an exclusion constraint.
final class ParcelWorkload implements Workload {
  private static final int TAGS = 6;
  private static final int REGIONS = 3;
  private static final int DOCKS = 2;
  private static final int TIMES = 60;
  private static final String LABEL_INDEX =
      "CREATE INDEX IF NOT EXISTS parcels_label ON parcels USING gin (label jsonb_path_ops)";

  /// Each gives the weight of a tag in a region.
  private static final List<String> WEIGHINGS =
      List.of(
          "SELECT coalesce(sum(weight), 0) FROM tallies WHERE tag = $1::int AND region = $2",
          "SELECT coalesce(sum(weight), 0) FROM parcels WHERE $1::int = ANY (tags) AND region + 0 ="
              + " $2",
          "SELECT coalesce(sum(weight), 0) FROM parcels WHERE tags @> ARRAY[$1::int] AND region ="
              + " $2",
          "SELECT coalesce(sum(weight), 0) FROM parcels WHERE label @> jsonb_build_object('tags',"
              + " ARRAY[$1::int]) AND region = $2");

  private final Isolation isolation;
  private int lastId;

  ParcelWorkload(Isolation isolation) {
    this.isolation = isolation;
  }

  @Override
  public List<String> setup() {
    return List.of(
        """
        CREATE TABLE IF NOT EXISTS parcels (id int, region int, tags int[], weight int, label jsonb,
          PRIMARY KEY (id, region))
        """,
        "CREATE INDEX IF NOT EXISTS parcels_tags ON parcels USING gin (tags)",
        LABEL_INDEX,
        """
        CREATE TABLE IF NOT EXISTS tallies (tag int, region int, weight bigint,
          PRIMARY KEY (tag, region))
        """,
        """
        CREATE OR REPLACE FUNCTION label() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
          NEW.label := jsonb_build_object('tags', NEW.tags);
          RETURN NEW;
        END $$
        """,
        """
        CREATE OR REPLACE FUNCTION tally() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
          IF TG_OP <> 'INSERT' THEN
            UPDATE tallies SET weight = weight - OLD.weight
              WHERE tag = ANY (OLD.tags) AND region = OLD.region;
          END IF;
          IF TG_OP <> 'DELETE' THEN
            INSERT INTO tallies SELECT DISTINCT unnest(NEW.tags), NEW.region, NEW.weight
              ON CONFLICT (tag, region) DO UPDATE SET weight = tallies.weight + excluded.weight;
          END IF;
          RETURN NULL;
        END $$
        """,
        """
        CREATE OR REPLACE TRIGGER label BEFORE INSERT OR UPDATE OF tags ON parcels
          FOR EACH ROW EXECUTE FUNCTION label()
        """,
        """
        CREATE OR REPLACE TRIGGER tally AFTER INSERT OR UPDATE OR DELETE ON parcels
          FOR EACH ROW EXECUTE FUNCTION tally()
        """,
        "CREATE EXTENSION IF NOT EXISTS btree_gist",
        """
        CREATE TABLE IF NOT EXISTS bookings (id int PRIMARY KEY, dock int, during int4range,
          EXCLUDE USING gist (dock WITH =, during WITH &&))
        """);
  }

  @Override
  public String split(SeededRandom random) {
    return random.chance(0.3)
        ? "ALTER TABLE tallies SPLIT AT VALUES (" + random.nextInt(TAGS) + ")"
        : "ALTER TABLE parcels SPLIT AT VALUES (" + random.nextInt(lastId + 10) + ")";
  }

  @Override
  public void act(Actor actor) {
    // An index may have come or gone by a statement whose answer was lost.
    var _ = actor.tolerating("23P01", "42P07", "42704");
    SeededRandom random = actor.random();
    double choice = random.nextDouble();
    if (actor.number() == 1 && choice < 0.1) {
      actor.attempt(random.chance(0.5) ? LABEL_INDEX : "DROP INDEX IF EXISTS parcels_label");
    } else if (choice < 0.4) {
      var _ = actor.alone(List.of(change(random)));
    } else if (choice < 0.75) {
      var _ =
          actor.transact(
              isolation.begin(),
              () -> {
                do {
                  var _ = actor.pipeline(List.of(change(random)));
                } while (random.chance(0.4));
                return random.chance(0.9);
              });
    } else {
      var _ = audit(actor, random.nextInt(TAGS), random.nextInt(REGIONS));
    }
  }

  private Call change(SeededRandom random) {
    int id = lastId - random.nextInt(20);
    int tag = random.nextInt(TAGS);
    int region = random.nextInt(REGIONS);
    int time = random.nextInt(TIMES);
    String tags = "{" + tag + "," + random.nextInt(TAGS) + "}";
    return switch (random.nextInt(10)) {
      case 0 -> Call.of("UPDATE parcels SET tags = $1 WHERE id = $2", tags, id);
      case 1 -> Call.of("UPDATE parcels SET region = $1 WHERE id = $2", region, id);
      case 2 ->
          Call.of(
              "UPDATE parcels SET weight = weight + 1 WHERE tags @> $1 AND region = $2",
              tags,
              region);
      case 3 ->
          Call.of("DELETE FROM parcels WHERE tags && $1 AND id % 7 = $2", tags, random.nextInt(7));
      case 4, 5 ->
          Call.of(
              "INSERT INTO bookings VALUES ($1, $2, int4range($3, $4))"
                  + (random.chance(0.5) ? " ON CONFLICT DO NOTHING" : ""),
              ++lastId,
              random.nextInt(DOCKS),
              time,
              time + 1 + random.nextInt(TIMES / 3));
      case 6 ->
          Call.of("DELETE FROM bookings WHERE during && int4range($1, $2)", time, time + TIMES / 3);
      default ->
          Call.of(
              "INSERT INTO parcels VALUES ($1, $2, $3, $4)",
              ++lastId,
              region,
              tags,
              1 + random.nextInt(100));
    };
  }

  private static boolean audit(Actor actor, int tag, int region) {
    ClientOutcome outcome =
        actor.transact(
            "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY",
            () -> {
              List<List<Long>> weights =
                  WEIGHINGS.stream().map(sql -> actor.column(sql, tag, region)).toList();
              if (Set.copyOf(weights).size() > 1) {
                throw new InvariantViolation(
                    "tag %d weighs in region %d by tally, scan, tags and label %s"
                        .formatted(tag, region, weights));
              }
              expectNone(
                  actor.query(
                      "SELECT * FROM bookings a JOIN bookings b ON a.id < b.id AND a.dock = b.dock"
                          + " AND NOT isempty(a.during * b.during)"),
                  "a dock is booked twice");
              return true;
            });
    return outcome == ClientOutcome.COMMITTED;
  }

  @Override
  public boolean finish(Actor actor) {
    for (int tag = 0; tag < TAGS; tag++) {
      for (int region = 0; region < REGIONS; region++) {
        if (!audit(actor, tag, region)) {
          return false;
        }
      }
    }
    return actor.alone(
            problems -> expectNone(problems, "CHECK TABLE found"),
            "CHECK TABLE parcels, tallies, bookings")
        == ClientOutcome.COMMITTED;
  }

  private static void expectNone(Connection.Answer answer, String complaint) {
    if (!answer.rows().isEmpty()) {
      throw new InvariantViolation(complaint + ": " + answer.rows());
    }
  }

  @Override
  public void judge() {}
}
