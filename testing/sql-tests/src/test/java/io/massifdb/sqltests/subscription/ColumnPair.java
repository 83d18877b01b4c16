package io.massifdb.sqltests.subscription;

import java.util.List;
import java.util.Random;

/// A column whose type on the subscriber differs from that on the publisher.
///
/// @param values formats of a number from 1 to 28. The values of one number differ on the
///   publisher, and may become equal on the subscriber; those of two numbers never do
record ColumnPair(String remote, String local, List<String> values) {
  /// The types that the local columns need.
  static final List<String> TYPES =
      List.of(
          "CREATE EXTENSION citext",
          "CREATE DOMAIN amount AS numeric(10, 1) CHECK (VALUE > 0)",
          "CREATE DOMAIN label AS varchar(5)",
          "CREATE TYPE measure AS (size numeric(6, 1), unit char(3))");

  private static final List<Kind> KINDS =
      List.of(
          new Kind(
              "numeric",
              "numeric|numeric(10, 2)|numeric(10)|float4|float8|text|amount",
              "%d|%d.0|%d.004|%d.1251|%d.12509999999"),
          new Kind("int", "bigint|numeric(9, 2)|char(4)|interval hour|float4", "%d"),
          new Kind(
              "float8", "float4|float8|numeric(12, 3)|text", "%d.1|%d.1000000001|%d.3333333333"),
          new Kind(
              "timestamp",
              "timestamp(3)|timestamp(0)|timestamptz|timestamptz(2)|date|text",
              "2024-03-%d 10:00:00.123456|2024-03-%d 10:00:00.1234|1850-07-%d 12:00:00.5"),
          new Kind(
              "timestamptz",
              "timestamptz|timestamptz(1)|timestamp|timestamp(2)|date|text",
              "2024-03-%d 18:00:00.123456+00|2024-03-%d 18:00:00.12+00|1850-07-%d 18:00+00"),
          new Kind("time", "time(0)|time(2)|interval(1)", "10:%d:00.123|10:%d:00.1234|11:%d:30"),
          new Kind(
              "interval",
              "interval|interval(1)|interval day to minute|interval day|text",
              "%d days 1.26 s|%d days 1.31 s|-%d days 2 hours|-%d days -00:00:01"),
          new Kind("text", "char(8)|varchar(5)|citext|name|label", "ab%d|AB%d|ab%d    |ab%d      "),
          new Kind("text", "date|timestamptz", "02/03/20%02d|02/03/20%02d 00:00"),
          new Kind("text", "measure", "(%d.01,m)|(%d.04,m)|(%d.5,kg)"),
          new Kind(
              "numeric[]",
              "numeric(8, 1)[]|amount[]|float4[]|text",
              "{%d.01}|{%d.04}|{%d.26,NULL,1}"),
          new Kind("text[]", "char(4)[]|varchar(3)[]|citext[]", "{a%d}|{A%d}|{\"a%d   \"}"));

  private record Kind(String remote, String locals, String values) {}

  static ColumnPair pick(Random random) {
    Kind kind = KINDS.get(random.nextInt(KINDS.size()));
    String[] locals = kind.locals().split("\\|");
    return new ColumnPair(
        kind.remote(), locals[random.nextInt(locals.length)], List.of(kind.values().split("\\|")));
  }

  /// Returns a literal for the publisher.
  String value(int number, Random random) {
    return "'%s'::%s"
        .formatted(values.get(random.nextInt(values.size())).formatted(number), remote);
  }
}
