package io.massifdb.ddl.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.ddl.TestCatalog;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplacedViewTest {
  private final TestCatalog catalog = new TestCatalog();

  @Test
  void aViewThatStaysTheSameChangesNothing() {
    CatalogSnapshot first = replace("SELECT 1 AS a");
    assertThat(replace("SELECT 1 AS a")).isSameAs(first);
    CatalogSnapshot second = replace("SELECT 2 AS a");
    assertThat(second).isNotSameAs(first);
    assertThat(second.table(1, "public", "v").orElseThrow().version())
        .isEqualTo(first.table(1, "public", "v").orElseThrow().version() + 1);
  }

  private CatalogSnapshot replace(String query) {
    Statement parsed = SqlParser.parseOne("CREATE OR REPLACE VIEW v AS " + query).statement();
    catalog.replace(
        Views.createView(
                (Ddl.CreateView) parsed, List.of("a"), List.of(SqlType.INT4), catalog.context())
            .catalog());
    return catalog.snapshot();
  }
}
