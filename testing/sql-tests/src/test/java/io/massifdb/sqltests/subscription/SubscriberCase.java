package io.massifdb.sqltests.subscription;

import io.massifdb.sqltests.changefeed.History.Step;
import java.util.List;
import java.util.stream.Collectors;

/// A publisher, a subscriber that differs from it, and a history. [SubscriberGenerator] makes it.
///
/// @param database its name on the subscriber; see [#source()] for the publisher's
/// @param publisher creates the tables, their first rows, and the publications `compared` and
///   `again`
/// @param subscriber creates the local tables
/// @param rejoin writes to the table of `again` while MassifDB does not subscribe to it; may be
///   empty
/// @param observers adds what watches the order across tables, which the first copy does not have
/// @param backlog whether MassifDB reads the history only after its end
/// @param queries each gives the same rows, in the same order, on both subscribers
record SubscriberCase(
    long seed,
    String database,
    List<String> publisher,
    List<String> subscriber,
    List<String> rejoin,
    List<String> observers,
    boolean backlog,
    List<Step> history,
    List<String> queries) {

  /// The session that compares prints values alike, whatever the database's settings are.
  static final String PLAIN_TEXTS =
      "SET TimeZone = 'UTC'; SET DateStyle = 'ISO, MDY'; SET IntervalStyle = postgres;"
          + " SET extra_float_digits = 1";

  String source() {
    return database + "_source";
  }

  /// Returns the case as input for psql.
  String script() {
    String onPublisher = "\\c " + source() + " massif 127.0.0.1 :publisher\n";
    String onSubscriber = "\\c " + database + " massif 127.0.0.1 :subscriber\n";
    String pause = "SELECT FROM pg_sleep(3);\n";
    return "-- Seed %d. Run it with psql -v publisher=PORT -v subscriber=PORT.\n".formatted(seed)
        + "\\c massif massif 127.0.0.1 :publisher\nCREATE DATABASE %s;\n".formatted(source())
        + onPublisher
        + lines(publisher)
        + "\\c massif massif 127.0.0.1 :subscriber\nCREATE DATABASE %s;\n".formatted(database)
        + onSubscriber
        + lines(subscriber)
        + "\\set source 'host=127.0.0.1 user=massif dbname=%s port=' :publisher\n"
            .formatted(source())
        + "CREATE SUBSCRIPTION compared CONNECTION :'source' PUBLICATION compared, again;\n"
        + pause
        + (rejoin.isEmpty()
            ? ""
            : "-- Leave out both ALTER SUBSCRIPTION on PostgreSQL, which would double the rows.\n"
                + "ALTER SUBSCRIPTION compared DROP PUBLICATION again;\n"
                + onPublisher
                + lines(rejoin)
                + onSubscriber
                + "ALTER SUBSCRIPTION compared ADD PUBLICATION again;\n"
                + pause)
        + lines(observers)
        + (backlog ? "ALTER SUBSCRIPTION compared DISABLE;\n" : "")
        + onPublisher
        + history.stream().map(Step::script).collect(Collectors.joining())
        + onSubscriber
        + "ALTER SUBSCRIPTION compared ENABLE;\n"
        + pause
        + lines(List.of(PLAIN_TEXTS))
        + lines(queries);
  }

  private static String lines(List<String> statements) {
    return statements.stream().map(it -> it + ";\n").collect(Collectors.joining());
  }
}
