package io.massifdb.ddl.policy;

import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.Ignored;
import io.massifdb.sqlfrontend.bind.dml.SimpleView;

/// Tells the author of a view that its WITH CHECK OPTION checks nothing.
public final class CheckOptions {
  private CheckOptions() {}

  /// PostgreSQL refuses such a view, but released versions took it.
  public static SchemaChange warned(SchemaChange change, TableDescriptor view) {
    if (view.properties().checkOption() == TableProperties.CheckOption.NONE
        || SimpleView.isOne(view, change.catalog())) {
      return change;
    }
    Ignored ignored = Ignored.CHECK_OPTION;
    return change.with(
        new SchemaChange.Notice(
            SqlState.WARNING.code(), "WITH CHECK OPTION " + ignored.predicate(), ignored.reason()));
  }
}
