package io.massifdb.systemcatalog.database;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.SystemSchemas;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.bind.context.BindContext;
import io.massifdb.sqlfrontend.bind.dml.SimpleView;
import io.massifdb.sqlfrontend.bind.result.Heading;
import io.massifdb.sqlfrontend.deparse.Deparser;
import io.massifdb.systemcatalog.listing.ListedRelations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Where the columns of a view or a materialized view come from.
///
/// @param base the relation that writes through the view go to; null unless the view is
///   automatically updatable
/// @param origins by the id of the view's column; a computed column has no entry
public record ViewSources(@Nullable TableDescriptor base, Map<Integer, Heading.Origin> origins) {
  static ViewSources of(TableDescriptor view, CatalogSnapshot catalog) {
    Deparser deparser =
        new Deparser(
            BindContext.of(catalog, view.databaseId(), ListedRelations.ALL),
            EvaluationContext.NONE);
    Map<Integer, Heading.Origin> origins = new HashMap<>();
    try {
      List<Heading> headings = deparser.headings(view);
      List<ColumnDescriptor> columns = view.visibleColumns();
      for (int i = 0; i < Math.min(headings.size(), columns.size()); i++) {
        Heading.Origin origin = headings.get(i).origin();
        if (origin != null) {
          origins.put(columns.get(i).id(), origin);
        }
      }
    } catch (SqlException _) {
      // Nothing can be read or written through a view that does not bind, such as one in a cycle.
      Work.checkpoint();
      return new ViewSources(null, Map.of());
    }
    return new ViewSources(view.isView() ? base(view, catalog) : null, Map.copyOf(origins));
  }

  private static @Nullable TableDescriptor base(TableDescriptor view, CatalogSnapshot catalog) {
    List<String> name = SimpleView.baseName(view, catalog);
    List<String> path =
        List.of(catalog.schema(view.schemaId()).orElseThrow().name(), SystemSchemas.PUBLIC);
    return name != null
            && CatalogNames.relation(name, catalog, view.databaseId(), path).orElse(null)
                instanceof TableDescriptor table
            && !table.isMaterializedView()
        ? table
        : null;
  }
}
