package io.massifdb.ddl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.DatabaseDescriptor;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.SchemaDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.column.ColumnTypes;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.ddl.partition.PartitionUpkeep;
import io.massifdb.ddl.partition.PartitionedTables;
import io.massifdb.ddl.statement.Drops;
import io.massifdb.ddl.statement.TableAlterations;
import io.massifdb.ddl.table.TableDefinition;
import io.massifdb.ddl.table.Truncation;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.tree.Expression;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.FormatFeature;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.PartitionClauses;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.systemcatalog.SystemTables;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A catalog that DDL statements change, without a session and without rows.
public final class TestCatalog {
  private final AtomicLong ids = new AtomicLong(20_000);
  private CatalogSnapshot catalog =
      CatalogSnapshot.empty()
          .with(new DatabaseDescriptor(1, "test", Owner.named("postgres"), 1))
          .with(new SchemaDescriptor(2, 1, "public", Owner.named("postgres"), 1));

  public TestCatalog(String... statements) {
    for (String sql : statements) {
      run(sql);
    }
  }

  /// Keeps the statement's catalog. Its effects on the data are only returned.
  public SchemaChange run(String sql) {
    DdlContext context = context();
    Statement statement = SqlParser.parseOne(sql).statement();
    SchemaChange change =
        switch (statement) {
          case Ddl.CreateTable it when it.partitions().equals(PartitionClauses.NONE) ->
              TableDefinition.create(ColumnTypes.resolved(it, context), context);
          case Ddl.CreateTable it -> PartitionedTables.create(it, context);
          case Ddl.CreateIndex it -> IndexDefinition.create(it, context);
          case Ddl.Alter it -> TableAlterations.alter(ColumnTypes.resolved(it, context), context);
          case Ddl.Drop it -> Drops.drop(it, context);
          case Ddl.Truncate it -> Truncation.truncate(it, context);
          default -> throw new IllegalArgumentException(sql);
        };
    change =
        Definitions.resolveChanged(PartitionUpkeep.propagate(change, statement, context), context);
    catalog = change.catalog();
    return change;
  }

  public void assertRefuses(String sql, String state, String message) {
    assertThatThrownBy(() -> run(sql), "%s", sql)
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            SqlException.class, e -> assertThat(e.state().code()).isEqualTo(state));
  }

  public CatalogSnapshot snapshot() {
    return catalog;
  }

  public void replace(CatalogSnapshot next) {
    catalog = next;
  }

  public TableDescriptor table(String name) {
    return catalog.table(1, "public", name).orElseThrow();
  }

  public DdlContext context() {
    return new DdlContext(
        catalog,
        1,
        "postgres",
        "postgres",
        List.of("public"),
        ids::incrementAndGet,
        new Literals(),
        () -> "",
        false,
        true);
  }

  /// Stands in for the session, and evaluates only literals.
  private static final class Literals implements DdlContext.ValueReader {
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
      assertThat(sql).matches("NULL|\\d+|'\\w*'");
      return sql.equals("NULL") ? null : sql.replace("'", "");
    }

    @Override
    public SqlType type(String sql, TableDescriptor table, SchemaDescriptor schema) {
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
