package io.massifdb.ddl.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What becomes of the texts that formats 1 and 2 kept as written.
class MigratedDefinitionsTest {
  private static final CatalogSnapshot CATALOG =
      CatalogSnapshot.empty()
          .with(new DatabaseDescriptor(1, "test", Owner.named("postgres"), 1))
          .with(new SchemaDescriptor(2, 1, "public", Owner.named("postgres"), 1))
          .with(new SchemaDescriptor(3, 1, "app", Owner.named("postgres"), 1))
          .with(view(10, 2, "t", "SELECT 1"))
          .with(view(11, 3, "t", "SELECT 1"))
          .with(view(12, 2, "shared", "SELECT 1"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT * FROM public.t             | SELECT ~a1.~c10_1 AS a FROM ~r10 ~a1~v
          SELECT 't'::regclass AS a          | SELECT ~s11::regclass AS a~v
          SELECT 'shared'::regclass AS a     | SELECT ~s12::regclass AS a~v
          SELECT 'Jan 2 2024'::date AS a     | SELECT '2024-01-02'::date AS a~v
          SELECT date '03/04/2024' AS a      | SELECT '03/04/2024'::date AS a~v
          SELECT 'today'::date AS a          | SELECT 'today'::date AS a~v
          SELECT nextval('elsewhere') AS a   | SELECT nextval('elsewhere') AS a
          select 1::type_on_the_path AS a    | select 1::type_on_the_path AS a
          """)
  void aTextIsResolvedAsFarAsItsMeaningIsKnown(String written, String stored) {
    TableDescriptor view = view(20, 3, "v", written);
    Deparser deparser =
        new Deparser(
            BindContext.of(CATALOG.with(view), 1, SystemTables.standard()), EvaluationContext.NONE);
    assertThat(deparser.migrated(Definition.queryOf(view)).replace(StoredText.MARK, '~'))
        .isEqualTo(stored);
  }

  private static TableDescriptor view(long id, long schema, String name, String query) {
    return TableDescriptor.view(
        id,
        1,
        schema,
        name,
        List.of(ColumnDescriptor.of(1, "a", SqlType.INT4, true)),
        query,
        Owner.named("postgres"));
  }
}
