package io.massifdb.simulation.workload;

import io.massifdb.expression.SqlException;
import io.massifdb.simulation.workload.BulkTable.Ids;
import io.massifdb.simulation.workload.ChangeHistory.Row;
import io.massifdb.simulation.workload.ChangeHistory.Written;
import io.massifdb.simulation.workload.Connection.Answer;
import io.massifdb.testkit.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// The statements of one transaction on the [BulkTable]. It notes what each has written, and what
/// each has found in the rows. The statements have parameters, since planning is most of the cost
/// of a run: `$1` and `$2` are the first and last id, and `$3` is the tag.
final class BulkWriter {
  private static final int HALF = BulkTable.IDS / 2;
  private static final String TAG = "$3::bigint";
  private static final String OF_IDS = " WHERE id BETWEEN $1 AND $2";
  private static final String RETURNING = " RETURNING id, prev";
  private static final String INSERT_SERIES =
      "INSERT INTO bulk SELECT g, %s, 0, %s, %s FROM generate_series($1::bigint, $2::bigint) g"
          .formatted(TAG, BulkTable.name("g"), BulkTable.kind("g", TAG));

  private final Actor actor;
  private final SeededRandom random;
  private final Isolation isolation;
  private final long tag;
  private final Written writes;

  BulkWriter(Actor actor, Isolation isolation, long tag, Written writes) {
    this.actor = actor;
    this.random = actor.random();
    this.isolation = isolation;
    this.tag = tag;
    this.writes = writes;
  }

  /// Runs some kind of write on these ids.
  void change(Ids ids) {
    switch (random.nextInt(15)) {
      case 0, 1 -> fill(ids);
      case 2 -> upsert(ids);
      case 3, 4 -> update(ids, 1, "");
      case 5 -> update(ids, 2 + random.nextInt(4), "");
      case 6 -> update(ids, 1, ", name = -name");
      case 7 -> delete(ids);
      case 8 -> move(ids);
      case 9 -> {
        // Many locks become intents without values, which the update then fills.
        var _ =
            actor.query("SELECT id FROM bulk" + OF_IDS + " FOR UPDATE", ids.first(), ids.last());
        update(ids, 1 + random.nextInt(2), "");
      }
      case 10, 11, 12 -> erase(ids);
      default -> {
        if (random.chance(0.3)) {
          erase(ids, BulkTable.IDS);
        } else {
          delete(ids);
        }
        List<Long> all = LongStream.rangeClosed(ids.first(), ids.last()).boxed().toList();
        noteInserts(all).run();
      }
    }
  }

  private List<List<Long>> run(String statement, Ids ids) {
    return actor.numbers(statement, ids.first(), ids.last(), tag);
  }

  /// Inserts the missing rows, and reads the table while it does.
  private void fill(Ids ids) {
    run(INSERT_SERIES + " WHERE NOT EXISTS (SELECT FROM bulk WHERE id = g) RETURNING id", ids)
        .forEach(row -> note(row.getFirst(), null, true));
  }

  private void upsert(Ids ids) {
    String conflict =
        " ON CONFLICT (id) DO UPDATE SET prev = bulk.tag, tag = excluded.tag, kind = excluded.kind";
    run(INSERT_SERIES + conflict + RETURNING, ids)
        .forEach(row -> note(row.getFirst(), row.getLast() == 0 ? null : row.getLast(), true));
  }

  /// Updates each row whose id is a multiple of the stride.
  private void update(Ids ids, int stride, String more) {
    String update = updateTag("id") + more + OF_IDS + " AND id % $4 = 0" + RETURNING;
    List<List<Long>> rows = actor.numbers(update, ids.first(), ids.last(), tag, stride);
    rows.forEach(row -> note(row.getFirst(), row.getLast(), true));
    noteMissing(ids, id -> id % stride == 0, rows);
  }

  private static String updateTag(String newId) {
    return "UPDATE bulk SET prev = tag, tag = " + TAG + ", kind = " + BulkTable.kind(newId, TAG);
  }

  private void delete(Ids ids) {
    List<List<Long>> rows =
        actor.numbers("DELETE FROM bulk" + OF_IDS + " RETURNING id, tag", ids.first(), ids.last());
    rows.forEach(row -> note(row.getFirst(), row.getLast(), false));
    noteMissing(ids, _ -> true, rows);
  }

  /// Deletes all or most of the rows without RETURNING, so that the ranges may erase them.
  void erase(Ids ids) {
    erase(ids, random.chance(0.4) ? BulkTable.IDS : 2 + random.nextInt(12));
  }

  /// One id in each `period` stays, and none if that is [BulkTable#IDS].
  private void erase(Ids ids, int period) {
    // A query tells the rows beforehand, which takes one snapshot or no other writer.
    boolean isKept = tag > 0;
    if (isKept && isolation == Isolation.READ_COMMITTED) {
      var _ = actor.query("LOCK TABLE bulk IN SHARE ROW EXCLUSIVE MODE");
    }
    int spared = period == BulkTable.IDS ? -1 : 1;
    String rows = " FROM bulk" + OF_IDS + " AND id % $3 <> $4";
    Object[] values = {ids.first(), ids.last(), period, spared};
    List<List<Long>> found = actor.numbers("SELECT id, tag" + rows, values);
    String done = actor.query("DELETE" + rows, values).tag();
    if (isKept && !done.equals("DELETE " + found.size())) {
      throw new InvariantViolation("%s, but the rows were %s".formatted(done, found));
    }
    found.forEach(row -> note(row.getFirst(), row.getLast(), false));
    noteMissing(ids, id -> id % period != spared, found);
  }

  /// Gives rows other primary keys, in the other half of the table.
  private void move(Ids wanted) {
    long shift = wanted.first() < HALF ? HALF : -HALF;
    Ids from = shift > 0 ? new Ids(wanted.first(), Math.min(wanted.last(), HALF - 1)) : wanted;
    delete(new Ids(from.first() + shift, from.last() + shift));
    String newId = "(id + %d) %% %d".formatted(HALF, BulkTable.IDS);
    String move =
        "%s, id = %s, name = %s".formatted(updateTag(newId), newId, BulkTable.name(newId));
    for (List<Long> row : run(move + OF_IDS + RETURNING, from)) {
      note(row.getFirst() - shift, row.getLast(), false);
      note(row.getFirst(), null, true);
    }
  }

  /// Replaces the rows by those that they were at a moment.
  void undo(Ids ids, long millis) {
    delete(ids);
    String insert =
        "INSERT INTO bulk SELECT id, %s, 0, name, %s FROM bulk AS OF SYSTEM TIME %d"
            .formatted(TAG, BulkTable.kind("id", TAG), millis * 1_000_000);
    run(insert + OF_IDS + " RETURNING id", ids).forEach(row -> note(row.getFirst(), null, true));
  }

  /// Notes the rows as inserted, and returns the COPY or INSERT that writes them. The note comes
  /// first, because a statement outside a transaction block may commit without an answer.
  Insert noteInserts(List<Long> ascending) {
    List<Long> ids = new ArrayList<>();
    boolean shuffles = random.chance(0.4);
    ascending.forEach(id -> ids.add(shuffles ? random.nextInt(ids.size() + 1) : ids.size(), id));
    ids.forEach(id -> note(id, null, true));
    // Now and then a row takes the name of its neighbour, so that one of the two must be refused.
    long offset = ids.size() == 1 && random.chance(0.3) ? 1 : 0;
    if (random.chance(0.4)) {
      String insert =
          "INSERT INTO bulk SELECT g, %s, 0, %s, %s FROM unnest($1::bigint[]) g"
              .formatted(TAG, BulkTable.name("g + $2::bigint"), BulkTable.kind("g", TAG));
      String array = ids.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
      return () -> actor.query(insert, array, offset, tag);
    }
    List<String> lines =
        ids.stream()
            .map(id ->
                "%d,%d,0,%d,%d"
                    .formatted(id, tag, BulkTable.name(id + offset), BulkTable.kind(id, tag)))
            .toList();
    return () -> actor.copy("COPY bulk FROM STDIN (FORMAT csv)", lines);
  }

  /// A statement that has not been sent yet.
  interface Insert {
    Answer send();

    default void run() {
      var _ = send();
    }
  }

  /// Writes under a negative tag, which nobody may ever see, and rolls back to a savepoint. Some
  /// detours fail in the middle of their statement.
  void detour(Ids ids) {
    var _ = actor.query("SAVEPOINT detour");
    BulkWriter lost = new BulkWriter(actor, Isolation.READ_COMMITTED, -tag, new Written(0));
    try {
      if (random.chance(0.3)) {
        var _ = lost.run("UPDATE bulk SET tag = $3, prev = 1 / (id - $2::bigint)" + OF_IDS, ids);
      } else {
        lost.change(ids);
      }
    } catch (SqlException e) {
      if (!List.of("22012", "23505").contains(e.state().code())) {
        throw e;
      }
    }
    var _ = actor.query("ROLLBACK TO detour");
    checkOwnWrites(ids);
  }

  /// The transaction must read exactly what it has written, at every isolation level.
  void checkOwnWrites(Ids ids) {
    Map<Long, Long> read = BulkTable.read(actor, ids);
    for (long id = ids.first(); id <= ids.last(); id++) {
      Boolean holdsTag = writes.rows.get(BulkTable.row(id));
      Long found = read.get(id);
      boolean isRight =
          holdsTag == null
              ? found == null || (found > 0 && found != tag)
              : Objects.equals(found, holdsTag ? tag : null);
      if (!isRight) {
        throw new InvariantViolation(
            "transaction %d wrote %s, but reads %s".formatted(tag, writes.rows, read));
      }
    }
  }

  /// @param before the tag that the statement replaced; null if there was no row
  private void note(long id, @Nullable Long before, boolean holdsTag) {
    Row row = BulkTable.row(id);
    Boolean held = writes.rows.get(row);
    if (held == null) {
      noteFound(row, before);
    } else if (!Objects.equals(before, held ? tag : null)) {
      throw new InvariantViolation(
          "transaction %d wrote %s, but finds %s in %s".formatted(tag, writes.rows, before, row));
    }
    writes.note(row, holdsTag);
  }

  private void noteFound(Row row, @Nullable Long before) {
    if (writes.found.containsKey(row) && !Objects.equals(writes.found.get(row), before)) {
      throw new InvariantViolation(
          "transaction %d found %s, and then %s in %s".formatted(tag, writes.found, before, row));
    }
    writes.found.put(row, before);
  }

  /// A statement must not miss a row of its own transaction. At SERIALIZABLE it must miss none.
  private void noteMissing(Ids ids, LongPredicate wanted, List<List<Long>> returned) {
    List<Long> met = returned.stream().map(List::getFirst).toList();
    for (long id = ids.first(); id <= ids.last(); id++) {
      Row row = BulkTable.row(id);
      Boolean held = writes.rows.get(row);
      if (!wanted.test(id) || met.contains(id)) {
        continue;
      }
      if (Boolean.TRUE.equals(held)) {
        throw new InvariantViolation("transaction %d misses its own %s".formatted(tag, row));
      }
      if (held == null && isolation == Isolation.SERIALIZABLE) {
        noteFound(row, null);
      }
    }
  }

  /// Prepares the notes for the commit. A stream leaves out a row that came and went, and knows a
  /// transaction only by a row that holds its tag.
  void end() {
    writes.rows.entrySet().removeIf(it -> !it.getValue() && writes.found.get(it.getKey()) == null);
    if (!writes.rows.containsValue(true)) {
      var _ = actor.query("INSERT INTO journal VALUES ($1, $1)", tag);
      writes.note(new Row("journal", tag), true);
    }
  }
}
