package io.massifdb.sqlfrontend.validate;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.type.SqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.plan.hep.HepPlanner;
import org.apache.calcite.plan.hep.HepProgramBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The short way tells clients and the check of privileges the same as Calcite's validator. That
/// the rows are the same is shown by RecordedCorpusTest and `massif fuzz`, which take both ways.

final class DirectBinderTest {
  private static ValidationContext context() {
    TableDescriptor view =
        TableDescriptor.view(
            20_030,
            5,
            2200,
            "w",
            List.of(ColumnDescriptor.of(1, "k", SqlType.INT4, true)),
            "select a from t where b > ''",
            "other");
    return ValidationContext.of(BindingScriptTest.catalog().with(view), 5)
        .withParameterTypes(Arrays.asList(SqlType.INT8, null));
  }

  private static @Nullable ValidatedQuery direct(String sql) {
    ValidationContext context =
        context()
            .withCluster(RelConversion.cluster(new HepPlanner(new HepProgramBuilder().build())));
    return DirectBinder.bind(
        QueryTrees.ofView(sql), context, new Parameters(context.parameterTypes()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select 1, 1.50, 3000000000, 'a', null, true",
        "select * from u",
        "select 1 from t",
        "select a as z, a, c + 1, arr[1], upper(b) from public.t where a between 1 and $1 order by"
            + " d desc, 1 limit $1 offset 2",
        "select q.*, y from t q left join u on x = a and c is null",
        "select b, count(*), sum(distinct a), avg(c) from t group by b having max(d) > now()",
        "select max(y) from u",
        "select distinct k from w order by k",
        "select z, b from (select a, b from t) s (z)",
        "select a from t union select k from w",
        "select y from u intersect select y from u",
        "select b from t where a = 1 or a in (select k from w)",
        "select case a when 1 then c end, coalesce(b, 'x') from t for update"
      })
  void plainQueriesMeanTheSame(String sql) {
    ValidatedQuery expected = Validator.validate(QueryTrees.ofView(sql), context());
    ValidatedQuery found = Objects.requireNonNull(direct(sql));
    assertThat(found.columns()).isEqualTo(expected.columns());
    assertThat(found.parameterTypes()).isEqualTo(expected.parameterTypes());
    assertThat(found.relations()).hasSameElementsAs(expected.relations());
    assertThat(found.context().accesses()).hasSameElementsAs(expected.context().accesses());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select a from t, t s",
        "select 1 from t, t",
        "select rowid from u",
        "select a, count(*) from t",
        "select b from t group by a",
        "select 1 from t where sum(a) > 0",
        "select sum(sum(a)) from t",
        "select distinct a from t order by b",
        "select a from t order by 2",
        "select a from t where a",
        "select a + b from t",
        "select $2",
        "select t from t",
        "select 1 from t where a in (select a from u)",
        "select a from t union select x from u",
        "with t as (select 1 as a) select a from t",
        "select generate_series(1, 2)",
        "select 1 from pg_class"
      })
  void whatIsWrongOrMoreIsLeftToTheValidator(String sql) {
    assertThat(direct(sql)).isNull();
  }
}
