package io.massifdb.sqlfrontend.bind.query;

import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.FormerTypes;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.algebra.PastTable;
import io.massifdb.sqlfrontend.algebra.Scans;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.sqlfrontend.bind.context.PastMoments;
import io.massifdb.sqlfrontend.bind.result.Access;
import io.massifdb.sqlfrontend.bind.scope.Attribute;
import io.massifdb.sqlfrontend.bind.scope.Binding;
import io.massifdb.sqlfrontend.bind.scope.Column;
import io.massifdb.sqlfrontend.bind.scope.Errors;
import io.massifdb.sqlfrontend.bind.scope.RangeEntry;
import io.massifdb.sqlfrontend.bind.scope.Rows;
import io.massifdb.sqlfrontend.bind.scope.Scope;
import io.massifdb.sqlfrontend.tree.AsOf;
import io.massifdb.sqlfrontend.tree.FromItem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// A name in FROM with AS OF SYSTEM TIME. It means the relation that had the name then, with the
/// columns that it had then.
final class PastRelations {
  private final Scope scope;
  private final Binding binding;

  PastRelations(Scope scope) {
    this.scope = scope;
    this.binding = scope.binding();
  }

  Source bind(FromItem.Table item, AsOf clause, boolean namesCte, RowLocks locks) {
    FromItem.Alias alias = item.alias();
    String name = alias == null ? item.name().getLast() : alias.name();
    if (namesCte) {
      throw unsupported(item, "AS OF SYSTEM TIME cannot be applied to a WITH query");
    }
    if (locks.of(name) != null) {
      throw unsupported(item, "the rows of a table AS OF SYSTEM TIME cannot be locked")
          .withHint("Name the other tables with FOR UPDATE OF.");
    }
    PastMoments.Moment moment = binding.context().past().of(clause);
    RelationLookup.Found found = find(item, moment);
    TableDescriptor table = found.relation() instanceof TableDescriptor it ? it : null;
    List<Access> opening = new ArrayList<>();
    moment
        .order()
        .qualifier(item.name())
        .ifPresent(it -> opening.add(new Access.OnSchema(it.id())));
    if (table != null) {
      opening.add(select(table, Access.ANY_COLUMN));
    }
    binding.user().note(new Access.InPast(moment.reader(), opening));
    String source =
        (item.only() ? "ONLY " : "")
            + Quoting.identifier(found.schema())
            + "."
            + Quoting.identifier(table == null ? item.name().getLast() : table.name())
            + TableSamples.textForPast(item.sample());
    PastTable past = new PastTable(moment.reader(), source, fields(item, found));
    Rows rows = scope.rows(Scans.of(binding.cluster(), past));
    List<Attribute> attributes = new ArrayList<>();
    for (Column column : rows.columns()) {
      List<Access> needed = new ArrayList<>();
      if (table != null) {
        ColumnDescriptor stored = table.visibleColumns().get(attributes.size());
        column.collate(stored.codePointCollation());
        needed.add(select(table, stored.id()));
      }
      attributes.add(
          new Attribute(
              column.name(),
              item,
              null,
              true,
              position -> {
                binding.user().note(new Access.InPast(moment.reader(), needed));
                return column.read(position);
              }));
    }
    return Source.of(
        rows, RangeEntry.of(name, item, attributes, rows.columns(), null).renamed(alias), scope);
  }

  private RelationLookup.Found find(FromItem.Table item, PastMoments.Moment moment) {
    return RelationLookup.find(item.name(), moment.order(), binding.context().systemTables())
        .orElseThrow(() ->
            Errors.at(
                item.position(),
                SqlState.UNDEFINED_TABLE,
                "relation \"%s\" did not exist at %s"
                    .formatted(
                        String.join(".", item.name()),
                        Instant.ofEpochMilli(moment.reader().millis()))));
  }

  private List<PastTable.Field> fields(FromItem.Table item, RelationLookup.Found found) {
    SystemRelation system = found.system();
    if (system != null) {
      return Each.map(
          system.columns(),
          it ->
              new PastTable.Field(it.name(), it.type(), it.nullable(), PastTable.Conversion.NONE));
    }
    if (!(found.relation() instanceof TableDescriptor table)) {
      throw Errors.at(
          item.position(),
          SqlState.WRONG_OBJECT_TYPE,
          "\"" + item.name().getLast() + "\" is not a table or a view, and has no history");
    }
    FormerTypes types = new FormerTypes(binding.context().catalog(), table.databaseId());
    return Each.map(
        table.visibleColumns(),
        column -> {
          SqlType today = types.today(column.type());
          PastTable.Conversion conversion =
              today == null
                  ? PastTable.Conversion.TO_TEXT
                  : today.equals(column.type())
                      ? PastTable.Conversion.NONE
                      : PastTable.Conversion.REDEFINED;
          return new PastTable.Field(
              column.name(), today == null ? SqlType.TEXT : today, column.nullable(), conversion);
        });
  }

  private static Access select(TableDescriptor table, int columnId) {
    return new Access.OnRelation(table.id(), "select", columnId, null);
  }

  private static SqlException unsupported(FromItem.Table item, String message) {
    return Errors.at(item.position(), SqlState.FEATURE_NOT_SUPPORTED, message);
  }
}
