package io.massifdb.ddl.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReplacedViewTest {
  private static final CatalogSnapshot EMPTY =
      CatalogSnapshot.empty()
          .with(new DatabaseDescriptor(1, "test", Owner.named("postgres"), 1))
          .with(new SchemaDescriptor(2, 1, "public", Owner.named("postgres"), 1));

  @Test
  void aViewThatStaysTheSameChangesNothing() {
    CatalogSnapshot first = replaced(EMPTY, "SELECT 1 AS a");
    assertThat(replaced(first, "SELECT 1 AS a")).isSameAs(first);
    CatalogSnapshot second = replaced(first, "SELECT 2 AS a");
    assertThat(second).isNotSameAs(first);
    assertThat(second.table(1, "public", "v").orElseThrow().version())
        .isEqualTo(first.table(1, "public", "v").orElseThrow().version() + 1);
  }

  private static CatalogSnapshot replaced(CatalogSnapshot catalog, String query) {
    Statement parsed = SqlParser.parseOne("CREATE OR REPLACE VIEW v AS " + query).statement();
    return Views.createView(
            (Ddl.CreateView) parsed, List.of("a"), List.of(SqlType.INT4), context(catalog))
        .catalog();
  }

  private static DdlContext context(CatalogSnapshot catalog) {
    return new DdlContext(
        catalog,
        1,
        "postgres",
        "postgres",
        List.of("public"),
        () -> 100,
        new NoValues(),
        () -> "",
        false,
        true);
  }

  /// A view has no values to compute.
  private static final class NoValues implements DdlContext.ValueReader {
    @Override
    public boolean isActive(FormatFeature feature) {
      return true;
    }

    @Override
    public String defaultTenantGroup() {
      return "";
    }

    @Override
    public @Nullable String text(String sql, SqlType type) {
      throw new AssertionError(sql);
    }

    @Override
    public SqlType type(String sql, TableDescriptor table) {
      throw new AssertionError(sql);
    }

    @Override
    public Expression condition(String sql, SqlType type) {
      throw new AssertionError(sql);
    }

    @Override
    public Deparser deparser(CatalogSnapshot catalog) {
      return new Deparser(
          BindContext.of(catalog, 1, SystemTables.standard()), EvaluationContext.NONE);
    }
  }
}
