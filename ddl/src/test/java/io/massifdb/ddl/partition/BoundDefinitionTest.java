package io.massifdb.ddl.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.ddl.TestCatalog;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BoundDefinitionTest {
  private final TestCatalog catalog =
      new TestCatalog(
          "CREATE TABLE ranged (k int) PARTITION BY RANGE (k)",
          "CREATE TABLE tens PARTITION OF ranged FOR VALUES FROM (10) TO (20)",
          "CREATE TABLE listed (k int) PARTITION BY LIST (k)",
          "CREATE TABLE ones PARTITION OF listed FOR VALUES IN (1, NULL)",
          "CREATE TABLE rest PARTITION OF listed DEFAULT",
          "CREATE TABLE hashed (k int) PARTITION BY HASH (k)",
          "CREATE TABLE quarter PARTITION OF hashed FOR VALUES WITH (MODULUS 4, REMAINDER 1)");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ranged FOR VALUES FROM (MINVALUE) TO (10)",
        "ranged FOR VALUES FROM (20) TO (MAXVALUE)",
        "listed FOR VALUES IN (2)",
        "hashed FOR VALUES WITH (MODULUS 2, REMAINDER 0)",
        "hashed FOR VALUES WITH (MODULUS 8, REMAINDER 3)"
      })
  void aBoundBesideTheOthersIsAccepted(String bound) {
    catalog.run("CREATE TABLE added PARTITION OF " + bound);
    assertThat(catalog.table("added").isPartition()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ranged FOR VALUES FROM (19) TO (30)             | 42P17 | overlap partition "tens"
          ranged FOR VALUES FROM (0) TO (30)              | 42P17 | overlap partition "tens"
          ranged FOR VALUES FROM (5) TO (5)               | 42P17 | empty range
          ranged FOR VALUES FROM (NULL) TO (5)            | 42P17 | cannot specify NULL
          ranged FOR VALUES IN (1)                        | 42P16 | for a range partition
          listed FOR VALUES IN (2, NULL)                  | 42P17 | overlap partition "ones"
          listed DEFAULT                                  | 42P17 | default partition "rest"
          hashed FOR VALUES WITH (MODULUS 8, REMAINDER 5) | 42P17 | overlap partition "quarter"
          hashed FOR VALUES WITH (MODULUS 3, REMAINDER 0) | 42P17 | must be a factor
          hashed DEFAULT                                  | 42P16 | may not have a default
          """)
  void aBoundThatDoesNotFitIsRefused(String bound, String state, String message) {
    catalog.assertRefuses("CREATE TABLE added PARTITION OF " + bound, state, message);
  }
}
