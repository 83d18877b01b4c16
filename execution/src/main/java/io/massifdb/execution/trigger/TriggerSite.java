package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.type.SqlType;
import org.jspecify.annotations.Nullable;

/// A trigger for one event of one table.
///
/// @param rowType the type of OLD and NEW
/// @param role the role as which the trigger runs; null for whichever is current when it fires
public record TriggerSite(
    Trigger trigger,
    Trigger.Event event,
    TableLayout table,
    SqlType rowType,
    @Nullable Owner role) {}
