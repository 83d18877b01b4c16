package io.massifdb.fuzzer.interleaving;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The relations of an interleaving. DDL is slow, so a case gets only those that it names.
final class InterleavingSchema {
  private record Relation(String name, List<String> neededBy, String definition) {}

  private static final List<Relation> RELATIONS =
      List.of(
          new Relation(
              "item",
              List.of("item"),
              """
              CREATE TABLE item (id int PRIMARY KEY, v int);
              INSERT INTO item VALUES (1, 1), (2, 2);
              """),
          new Relation(
              "item_view",
              List.of("item_view"),
              "CREATE VIEW item_view AS SELECT id, v FROM item;\n"),
          new Relation(
              "parent",
              List.of("parent", "child", "loose"),
              """
              CREATE TABLE parent (id int PRIMARY KEY, v int, u int UNIQUE);
              INSERT INTO parent VALUES (1, 1, 1), (2, 2, 2);
              """),
          new Relation(
              "child",
              List.of("child"),
              """
              CREATE TABLE child (id int PRIMARY KEY, v int, p int REFERENCES parent ON DELETE CASCADE);
              INSERT INTO child VALUES (1, 1, 1);
              """),
          new Relation(
              "loose",
              List.of("loose"),
              """
              CREATE TABLE loose (id int PRIMARY KEY, v int, p int);
              INSERT INTO loose VALUES (1, 1, 1), (2, 2, 2);
              """),
          new Relation(
              "part",
              List.of("part"),
              "CREATE TABLE part (id int PRIMARY KEY, v int) PARTITION BY LIST (id);\n"),
          new Relation(
              "part_a",
              List.of("part"),
              "CREATE TABLE part_a PARTITION OF part FOR VALUES IN (1, 3);\n"),
          new Relation(
              "part_b",
              List.of("part"),
              """
              CREATE TABLE part_b PARTITION OF part FOR VALUES IN (2);
              INSERT INTO part VALUES (1, 1), (2, 2);
              """),
          new Relation(
              "part_c", List.of("part_c"), "CREATE TABLE part_c (id int PRIMARY KEY, v int);\n"),
          new Relation(
              "term",
              List.of("term", "booking"),
              """
              CREATE TABLE term (id int PRIMARY KEY, v int, room int4range, during int4range,
                UNIQUE (room, during WITHOUT OVERLAPS));
              INSERT INTO term VALUES (1, 1, '[1,2)', '[1,2)'), (2, 2, '[1,2)', '[2,3)');
              """),
          new Relation(
              "booking",
              List.of("booking"),
              """
              CREATE TABLE booking (id int PRIMARY KEY, v int, room int4range, during int4range,
                FOREIGN KEY (room, PERIOD during) REFERENCES term (room, PERIOD during));
              INSERT INTO booking VALUES (1, 1, '[1,2)', '[1,2)');
              """),
          new Relation(
              "counter",
              List.of("counter"),
              """
              CREATE TABLE counter (id int PRIMARY KEY, n int);
              INSERT INTO counter VALUES (1, 0);
              """));

  private InterleavingSchema() {}

  static String script(Interleaving tested) {
    return relations(tested).map(Relation::definition).collect(Collectors.joining());
  }

  static List<String> names(Interleaving tested) {
    return relations(tested).map(Relation::name).toList();
  }

  private static Stream<Relation> relations(Interleaving tested) {
    return RELATIONS.stream().filter(it -> it.neededBy().stream().anyMatch(tested::mentions));
  }
}
