package io.massifdb.ddl.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.TestCatalog;
import io.massifdb.expression.PostgresVersion;
import org.junit.jupiter.api.Test;

/// A session refuses this table when it plans its values, which the test's catalog does not do.
class EarlierBehaviourTest {
  private final CatalogSnapshot catalog =
      new TestCatalog(
              """
              CREATE TABLE sale (at timestamptz, day date, rate numeric,
                by_zone bool GENERATED ALWAYS AS (at >= make_date(2026, 1, 1)) STORED,
                by_day bool GENERATED ALWAYS AS (day >= make_date(2026, 1, 1)) STORED,
                cubed numeric GENERATED ALWAYS AS (rate ^ 3) STORED)
              """)
          .snapshot();

  @Test
  void whatDependsOnTheTimeZoneIsNamedAtBothVersions() {
    assertThat(EarlierBehaviour.ofCluster(catalog.at(PostgresVersion.V18)))
        .singleElement()
        .asString()
        .startsWith("column by_zone of table public.sale")
        .contains("time zone");
  }

  @Test
  void whatHoldsResultsOfEarlierRulesIsNamed() {
    CatalogSnapshot earlier =
        new TestCatalog(
                """
                CREATE TABLE account (login name, due interval, day date,
                  folded text GENERATED ALWAYS AS (lower(login)) STORED,
                  part numeric GENERATED ALWAYS AS (extract(quarter FROM due)) STORED,
                  yr numeric GENERATED ALWAYS AS (extract(year FROM day)) STORED)
                """)
            .snapshot();
    assertThat(EarlierBehaviour.ofCluster(earlier.at(PostgresVersion.V18)))
        .satisfiesExactly(
            it -> assertThat(it).startsWith("column folded ").contains("type name"),
            it -> assertThat(it).startsWith("column part ").contains("QUARTER"));
  }

  @Test
  void powersAreNamedOnlyIfVersion15HasComputedThem() {
    CatalogSnapshot target = catalog.at(PostgresVersion.V18);
    assertThat(EarlierBehaviour.ofRestored(target.relations(), target, PostgresVersion.V15))
        .hasSize(2)
        .last()
        .asString()
        .startsWith("column cubed of table public.sale")
        .endsWith("SET EXPRESSION");
  }
}
