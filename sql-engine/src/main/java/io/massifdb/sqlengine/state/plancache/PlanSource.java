package io.massifdb.sqlengine.state.plancache;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.sqlfrontend.algebra.StoredRows;
import io.massifdb.sqlfrontend.bind.context.Variables;
import io.massifdb.sqlfrontend.tree.ParsedStatement;
import org.jspecify.annotations.Nullable;

/// The inputs from which a plan was made, so that it can be replanned while it runs.
public record PlanSource(
    ParsedStatement parsed,
    PlanCache.Key key,
    CatalogSnapshot catalog,
    @Nullable StoredRows given,
    Variables variables) {}
