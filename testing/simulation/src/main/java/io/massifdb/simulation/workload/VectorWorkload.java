package io.massifdb.simulation.workload;

import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.history.ClientOutcome;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Clients search a vector index and move rows to the spots that they find free, while its tree is
/// split, dissolved and rebuilt. The searches are wide enough to read every cell. So each must find
/// the transaction's own row, fill its LIMIT and agree with a scan, and at SERIALIZABLE no two rows
/// may share a spot.
final class VectorWorkload implements Workload {
  private static final int ROWS = 150;
  private static final int IDS = 2 * ROWS;

  /// So many transactions in a row want the same spot.
  private static final int RIVALS = 4;

  private static final String NEAREST = "SELECT spot FROM spots ORDER BY v <-> $1::vector LIMIT 1";

  /// An index does not serve the second order.
  private static final String BOTH_WAYS =
      """
      SELECT ARRAY(SELECT v <-> $1::vector FROM spots WHERE id % $2::int = 0 ORDER BY 1 LIMIT 5)::text,
             ARRAY(SELECT (v <-> $1::vector) + 0 FROM spots WHERE id % $2::int = 0 ORDER BY 1 LIMIT 5)::text
      """;

  private final Isolation isolation;

  /// Cells quantise only points of many dimensions, and a search may then swap close neighbours.
  private final boolean quantised;

  private final boolean indexFirst;
  private int attempts;

  VectorWorkload(Isolation isolation, SeededRandom random) {
    this.isolation = isolation;
    this.quantised = random.chance(0.4);
    this.indexFirst = random.chance(0.5);
  }

  private int dimensions() {
    return quantised ? 40 : 6;
  }

  private String vectorAt(int spot) {
    StringJoiner elements = new StringJoiner(",", "[", "]");
    elements.add(Integer.toString(spot % 32)).add(Integer.toString(spot / 32));
    long mixed = spot;
    for (int i = 2; i < dimensions(); i++) {
      mixed = mixed * 6364136223846793005L + 1442695040888963407L;
      elements.add(Long.toString(mixed >>> 58));
    }
    return elements.toString();
  }

  @Override
  public List<String> setup() {
    String index =
        "CREATE INDEX IF NOT EXISTS near ON spots USING hnsw (v vector_l2_ops) WITH (max_cell_size"
            + " = 4)";
    String rows =
        IntStream.range(0, ROWS)
            .mapToObj(spot -> "(%d, %d, '%s')".formatted(2 * spot, spot, vectorAt(spot)))
            .collect(
                Collectors.joining(", ", "INSERT INTO spots VALUES ", " ON CONFLICT DO NOTHING"));
    return List.of(
        "CREATE EXTENSION IF NOT EXISTS vector",
        "CREATE TABLE IF NOT EXISTS spots (id INT PRIMARY KEY, spot INT NOT NULL, v vector(%d))"
            .formatted(dimensions()),
        indexFirst ? index : rows,
        indexFirst ? rows : index,
        "ANALYZE spots");
  }

  @Override
  public String split(SeededRandom random) {
    return "ALTER TABLE spots SPLIT AT VALUES (" + random.nextInt(IDS) + ")";
  }

  @Override
  public void act(Actor actor) {
    SeededRandom random = actor.random();
    if (random.chance(0.02)) {
      actor.attempt(random.chance(0.5) ? "REINDEX INDEX near" : "REINDEX INDEX CONCURRENTLY near");
    } else if (random.chance(0.04)) {
      var _ = finish(actor);
    } else if (random.chance(0.1)) {
      int first = random.nextInt(IDS);
      var _ =
          actor.transact(
              isolation.begin(),
              () -> {
                var _ =
                    actor.query("DELETE FROM spots WHERE id BETWEEN $1 AND $2", first, first + 8);
                return true;
              });
    } else {
      boolean compares = random.chance(0.25);
      var _ =
          actor.transact(
              isolation.begin(),
              () -> {
                // The default would ask for so many candidates that so small a table is scanned.
                var _ = actor.query("SET LOCAL hnsw.ef_search = 2");
                return compares ? compare(actor) : occupy(actor);
              });
    }
  }

  private boolean occupy(Actor actor) {
    int spot = ROWS + attempts++ / RIVALS;
    List<Long> taken = List.of((long) spot);
    if (actor.column(NEAREST, vectorAt(spot)).equals(taken)) {
      return true;
    }
    var _ =
        actor.query(
            "INSERT INTO spots VALUES ($1, $2, $3::vector) ON CONFLICT (id) DO UPDATE SET spot ="
                + " excluded.spot, v = excluded.v",
            actor.random().nextInt(IDS),
            spot,
            vectorAt(spot));
    List<Long> found = actor.column(NEAREST, vectorAt(spot));
    if (!found.equals(taken)) {
      throw new InvariantViolation("a search for its own row at " + spot + " found " + found);
    }
    return actor.random().chance(0.9);
  }

  private boolean compare(Actor actor) {
    int spot = actor.random().nextInt(ROWS + attempts / RIVALS);
    int everyNth = actor.random().chance(0.5) ? 1 : 1 + actor.random().nextInt(60);
    List<@Nullable String> both =
        actor.query(BOTH_WAYS, vectorAt(spot), everyNth).rows().getFirst();
    String byIndex = String.valueOf(both.getFirst());
    String byScan = String.valueOf(both.getLast());
    if (quantised
        ? byIndex.split(",").length != byScan.split(",").length
        : !byIndex.equals(byScan)) {
      throw new InvariantViolation("the index found %s, and a scan %s".formatted(byIndex, byScan));
    }
    return true;
  }

  @Override
  public boolean finish(Actor actor) {
    return (isolation != Isolation.SERIALIZABLE
            || findsNone(actor, "SELECT spot FROM spots GROUP BY spot HAVING count(*) > 1"))
        && findsNone(actor, "CHECK TABLE spots");
  }

  private static boolean findsNone(Actor actor, String query) {
    return actor.alone(
            problems -> {
              if (!problems.rows().isEmpty()) {
                throw new InvariantViolation(query + " found " + problems.rows());
              }
            },
            query)
        == ClientOutcome.COMMITTED;
  }

  @Override
  public void judge() {}
}
