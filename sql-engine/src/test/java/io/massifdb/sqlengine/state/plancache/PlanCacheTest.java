package io.massifdb.sqlengine.state.plancache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogDependencies;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.cluster.metrics.Metrics;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.type.SqlType;
import io.massifdb.planner.peek.RunValues;
import io.massifdb.planner.settings.PlannerSettings;
import io.massifdb.sqlengine.TestTables;
import io.massifdb.sqlfrontend.bind.context.PastMoments;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanCacheTest {
  private static final String QUERY = "SELECT * FROM t WHERE a > 1";

  private final TableDescriptor table = TestTables.table(20_000, "t");
  private final PlanCache cache = new PlanCache(new Metrics());
  private final ChangingStatistics statistics = new ChangingStatistics();
  private CatalogSnapshot catalog = TestTables.EMPTY.with(table).withVersion(1);
  private int plannings;

  @Test
  void aTextIsPlannedOnce() {
    assertThat(get(QUERY)).isSameAs(get(QUERY));
    assertThat(plannings).isOne();
  }

  @Test
  void aPlanMovesToACatalogInWhichOnlyOtherTablesChanged() {
    get(QUERY);
    commit(TestTables.table(21_000, "other"));
    assertThat(get(QUERY).catalogVersion()).isEqualTo(2);
    assertThat(plannings).isOne();
  }

  @Test
  void aChangeOfItsTableEndsAPlan() {
    get(QUERY);
    commit(table.withColumn(2, it -> it.withNullable(false)).withVersion(2));
    get(QUERY);
    assertThat(plannings).isEqualTo(2);
  }

  @Test
  void aNameThatNowMeansAnotherTableEndsAPlan() {
    get(QUERY);
    catalog = catalog.withoutRelation(table.id());
    commit(TestTables.table(21_000, "t"));
    assertThat(get(QUERY).tables()).containsExactly(21_000L);
  }

  @Test
  void newStatisticsEndAPlanUnlessItReadsByKey() {
    PlannedStatement byKey = get("SELECT * FROM t WHERE id = 1");
    PlannedStatement scan = get(QUERY);
    statistics.replace(table.id(), 5);
    assertThat(get("SELECT * FROM t WHERE id = 1")).isSameAs(byKey);
    assertThat(get(QUERY)).isNotSameAs(scan);
  }

  @Test
  void aShapeIsPlannedWhenItComesWithOtherConstants() {
    String shape = "SELECT * FROM t WHERE a > $1";
    learn(shape, QUERY);
    learn(shape, QUERY);
    assertThat(cache.ofShape(key(shape), catalog)).isNull();
    learn(shape, "SELECT * FROM t WHERE a > 2");
    assertThat(cache.ofShape(key(shape), catalog)).isNotNull();

    commit(table.withColumn(2, it -> it.withNullable(false)).withVersion(2));
    assertThat(cache.ofShape(key(shape), catalog)).isNull();
  }

  @Test
  void constantsThatDecideTheTypeOfAResultShareNoPlan() {
    String shape = "SELECT a + $1 FROM t";
    learn(shape, "SELECT a + 1.5 FROM t");
    learn(shape, "SELECT a + 2 FROM t");
    assertThat(cache.ofShape(key(shape), catalog)).isNull();
  }

  @Test
  void aCancelledPlanningDoesNotCondemnAShape() {
    String shape = "SELECT * FROM t WHERE a > $1";
    learn(shape, QUERY);
    SqlException cancel = new SqlException(SqlState.QUERY_CANCELED, "canceled");
    assertThatThrownBy(() ->
            cache.learnShape(
                key(shape),
                2,
                plan(QUERY),
                () -> {
                  throw cancel;
                }))
        .isSameAs(cancel);
    learn(shape, "SELECT * FROM t WHERE a > 2");
    assertThat(cache.ofShape(key(shape), catalog)).isNotNull();
  }

  private void commit(TableDescriptor changed) {
    catalog = catalog.with(changed).withVersion(catalog.version() + 1);
  }

  private PlannedStatement get(String sql) {
    return cache.get(key(sql), catalog, () -> plan(sql));
  }

  private void learn(String shape, String sql) {
    cache.learnShape(key(shape), sql.hashCode(), plan(sql), () -> plan(shape));
  }

  private static PlanCache.Key key(String sql) {
    List<SqlType> parameters = sql.contains("$1") ? List.of(SqlType.INT4) : List.of();
    return new PlanCache.Key(sql, 1, List.of("public"), parameters, PlannerSettings.DEFAULT, null);
  }

  private PlannedStatement plan(String sql) {
    plannings++;
    PlanCache.Key key = key(sql);
    return new StatementPlanner(SystemTables.standard(), statistics)
        .plan(
            SqlParser.parseOne(sql),
            catalog,
            key.databaseId(),
            key.searchPath(),
            key.parameterTypes(),
            key.settings(),
            null,
            null,
            Variables.NONE,
            new CatalogDependencies(),
            RunValues.NONE,
            PastMoments.NONE);
  }
}
