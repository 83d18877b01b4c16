package io.massifdb.importer.compare;

import io.massifdb.importer.ImportException;
import io.massifdb.importer.Server;
import io.massifdb.importer.Sql;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the sequences of a standby that would issue a number which the primary has issued. No
/// stream carries their positions, so they need not be equal: a standby may be ahead.
final class SequencePositions {
  private static final String SEQUENCES =
      "SELECT c.oid::regclass::text" + Definitions.RELATIONS + " AND relkind = 'S' ORDER BY 1";

  private record Position(BigInteger last, boolean isCalled, BigInteger step, boolean cycles) {
    /// The next number, if the sequence has no limit.
    BigInteger next() {
      return isCalled ? last.add(step) : last;
    }

    /// On a circle no position is ahead of another, so there only the same one will do.
    boolean isBehind(Position primary) {
      boolean before = next().subtract(primary.next()).signum() * primary.step.signum() < 0;
      return before || (primary.cycles && !last.equals(primary.last) && !isLevelWith(primary));
    }

    private boolean isLevelWith(Position primary) {
      return next().equals(primary.next());
    }

    String text() {
      return (isCalled ? "after " : "before ") + last;
    }
  }

  private SequencePositions() {}

  /// A sequence that one side lacks is a difference of the definitions.
  static void compare(Server primary, Server standby, Findings findings) throws ImportException {
    Set<String> ofStandby = new HashSet<>(standby.column(SEQUENCES));
    List<String> names = primary.column(SEQUENCES).stream().filter(ofStandby::contains).toList();
    for (List<String> batch : Sql.batches(names)) {
      Map<String, Position> found = read(standby, batch);
      read(primary, batch)
          .forEach((name, expected) -> {
            Position position = found.get(name);
            if (position != null && position.isBehind(expected)) {
              findings.differsAtSwitchover(
                  "position of " + name,
                  "the primary stands %s and the standby %s, so it would issue numbers again"
                      .formatted(expected.text(), position.text()));
            }
          });
    }
  }

  private static Map<String, Position> read(Server server, List<String> names)
      throws ImportException {
    Map<String, Position> positions = new TreeMap<>();
    for (List<String> row :
        server.rows(
            names.stream()
                .map(name ->
                    "SELECT %1$s, last_value, is_called, seqincrement, seqcycle FROM %2$s s, pg_sequence WHERE seqrelid = %1$s::regclass"
                        .formatted(Sql.literal(name), name))
                .collect(Collectors.joining(" UNION ALL ")))) {
      positions.put(
          row.get(0),
          new Position(
              new BigInteger(row.get(1)),
              row.get(2).equals("t"),
              new BigInteger(row.get(3)),
              row.get(4).equals("t")));
    }
    return positions;
  }
}
