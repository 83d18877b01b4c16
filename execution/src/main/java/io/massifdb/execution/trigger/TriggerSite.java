package io.massifdb.execution.trigger;

import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.layout.TableLayout;
import io.massifdb.expression.type.SqlType;

/// A trigger for one event of one table.
///
/// @param rowType the type of OLD and NEW
public record TriggerSite(
    Trigger trigger, Trigger.Event event, TableLayout table, SqlType rowType) {}
