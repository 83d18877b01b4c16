package io.massifdb.ddl.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.RoutineOptions;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.routine.RoutineBody;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.bind.context.SqlBodies;
import java.util.List;
import org.junit.jupiter.api.Test;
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
    TableDescriptor migrated = DefinitionMigration.of(CATALOG.with(view)).table(20).orElseThrow();
    assertThat(Definition.queryOf(migrated).text().replace(StoredText.MARK, '~')).isEqualTo(stored);
  }

  @ParameterizedTest
  @CsvSource({"uuidv7(),true", "public.uuidv7(),false"})
  void aBodyIsNotResolvedToABuiltInFunctionInPlaceOfItsRoutine(String call, boolean hidden) {
    RoutineDescriptor own =
        routine(30, "uuidv7", RoutineBody.of("sql", "SELECT gen_random_uuid()"));
    RoutineBody body =
        new RoutineBody(
            "sql",
            "SELECT 1; SELECT " + call,
            RoutineBody.Form.ATOMIC,
            List.of("public"),
            List.of(own.id()),
            null);
    RoutineDescriptor caller = routine(31, "caller", body);
    CatalogSnapshot catalog = CATALOG.with(own).with(caller);

    assertThat(SqlBodies.hiddenRoutine(caller, SqlBodies.statements(body), catalog))
        .isEqualTo(hidden ? own : null);
    assertThat(DefinitionMigration.of(catalog).routine(31).orElseThrow().body().source())
        .contains(hidden ? call : StoredText.relation(own.id()));
  }

  @Test
  void aSecondMigrationFindsNothing() {
    CatalogSnapshot once =
        DefinitionMigration.of(CATALOG.with(view(20, 3, "v", "SELECT 1::missing AS a")));
    assertThat(once.unresolved(1)).extracting(Relation::name).containsExactly("v");
    assertThat(DefinitionMigration.of(once)).isSameAs(once);
  }

  private static RoutineDescriptor routine(long id, String name, RoutineBody body) {
    return new RoutineDescriptor(
        id,
        1,
        2,
        name,
        1,
        Owner.named("postgres"),
        RoutineDescriptor.OF_EVERYBODY,
        RoutineDescriptor.Kind.FUNCTION,
        List.of(),
        SqlType.UUID,
        false,
        body,
        RoutineOptions.initial(false),
        null);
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
