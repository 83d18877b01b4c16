package io.massifdb.ddl.declaration;

import static io.massifdb.ddl.DdlContext.last;

import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.ignored.StorageParameter;
import io.massifdb.expression.inverted.OperatorClass;
import io.massifdb.expression.type.SqlType;
import io.massifdb.sqlfrontend.tree.Declaration;
import io.massifdb.sqlfrontend.tree.Statement;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.OrderedClass;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;

/// The storage parameters, operator classes and statistics targets of an index.
public final class IndexDeclarations {

  private IndexDeclarations() {}

  /// Keeps what was declared of an index that the table has just got.
  ///
  /// @param elements empty for a PRIMARY KEY or UNIQUE constraint
  public static TableDescriptor ofNew(
      TableDescriptor table,
      IndexDescriptor index,
      List<Statement.IndexElement> elements,
      Map<String, String> parameters,
      Warnings warnings) {
    TenancyOptions.requireNoneFor(index, parameters);
    requireValidForVectors(index, parameters);
    String method = AccessMethods.of(table, index);
    IndexMethod inverted = index.method();
    List<IndexColumn> keys = HashSharding.columns(table, index);
    Declarations.OfIndex declared = Declarations.OfIndex.NONE;
    for (int place = 0; place < elements.size(); place++) {
      Statement.IndexElement element = elements.get(place);
      OperatorClass own = inverted == null ? null : inverted.operatorClass(place);
      SqlType type = table.column(keys.get(place).columnId()).type();
      String name = own == null ? orderedClass(method, element, type, warnings) : "";
      OptionList options =
          own == null
              ? OptionList.NONE
              : OptionList.NONE.with(
                  warnings.valid(method + "." + own.name(), element.classOptions()));
      declared = declared.withKey(place, it -> it.withClass(name, options));
    }
    Declarations.OfIndex all = declared;
    return withParameters(
        table.declaring(it -> it.withIndex(index, _ -> all)),
        index,
        OptionList.NONE.with(warnings.valid(method, parameters)));
  }

  /// Returns the name under which the element's class of `btree` or `hash` is kept; empty for the
  /// default.
  public static String orderedClass(
      String method, Statement.IndexElement element, SqlType type, Warnings warnings) {
    SqlIdentifier written = element.operatorClass();
    if (written == null) {
      return "";
    }
    OrderedClass named = OrderedClass.named(method, last(written)).orElse(null);
    if (named == null) {
      warnings.add(
          "operator class \"%s\" does not exist for access method \"%s\""
              .formatted(String.join(".", written.names), method));
      return "";
    }
    if (!named.accepts(type)) {
      warnings.add(notAccepted(named, type));
      return "";
    }
    return named.equals(OrderedClass.defaultFor(method, type)) ? "" : named.name();
  }

  private static String notAccepted(OrderedClass named, SqlType type) {
    return "operator class \"%s\" does not accept data type %s"
        .formatted(named.name(), type.withoutModifiers().displayName());
  }

  /// Forgets the classes and their options that do not suit the new type of a column.
  ///
  /// @param old the table before the change
  public static TableDescriptor retyped(
      TableDescriptor table, TableDescriptor old, Warnings warnings) {
    TableDescriptor result = table;
    for (IndexDescriptor index : table.indexes()) {
      String method = AccessMethods.of(table, index);
      IndexMethod now = index.method();
      IndexMethod before = old.index(index.name()).map(IndexDescriptor::method).orElse(null);
      for (var key : table.declarations().index(index).keys().entrySet()) {
        int place = key.getKey();
        SqlType type =
            table.column(HashSharding.columns(table, index).get(place).columnId()).type();
        OrderedClass named =
            OrderedClass.named(method, key.getValue().operatorClass()).orElse(null);
        boolean unfit = named != null && !named.accepts(type);
        if (named != null && unfit) {
          warnings.add(notAccepted(named, type));
        }
        if (unfit
            || (now != null
                && before != null
                && !Objects.equals(now.operatorClass(place), before.operatorClass(place)))) {
          result =
              result.declaring(all ->
                  all.withIndex(
                      index, it -> it.withKey(place, each -> each.withClass("", OptionList.NONE))));
        }
      }
    }
    return result;
  }

  /// ALTER INDEX.
  public static SchemaChange alter(
      DdlContext.FoundIndex found, Declaration declaration, DdlContext context) {
    TableDescriptor table = found.table();
    IndexDescriptor index = found.index();
    Warnings warnings = new Warnings();
    TableDescriptor changed =
        switch (declaration) {
          case Declaration.Parameters(var options, boolean reset) -> {
            if (options.containsKey(HashSharding.OPTION)) {
              warnings.add("the bucket_count of an index cannot be changed");
            }
            TenancyOptions.requireNoneFor(index, options);
            OptionList old = table.declarations().parameters(index);
            requireValidForVectors(
                index, (reset ? old.without(options.keySet()) : old.with(options)).values());
            yield withParameters(
                table,
                index,
                warnings.changed(old, AccessMethods.of(table, index), options, reset));
          }
          case Declaration.OfColumn(var column, Declaration.Statistics(String target)) ->
              withTarget(table, index, last(column), target, warnings);
          default -> {
            warnings.add("this ALTER action cannot be performed on index \"" + index.name() + "\"");
            yield table;
          }
        };
    return warnings.on(TableDeclarations.stored(table, changed, context));
  }

  /// Other indexes only warn of a wrong parameter, because earlier releases accepted it.
  private static void requireValidForVectors(
      IndexDescriptor index, Map<String, String> parameters) {
    IndexMethod method = index.method();
    if (method == null || !method.isForVectors()) {
      return;
    }
    parameters.forEach((name, value) -> StorageParameter.check(method.name(), name, value));
    // Neither has an effect, but pgvector would refuse a dump that breaks its rule.
    if (Double.parseDouble(parameters.getOrDefault("ef_construction", "64"))
        < 2 * Double.parseDouble(parameters.getOrDefault("m", "16"))) {
      throw new SqlException(
          SqlState.INVALID_PARAMETER_VALUE,
          "ef_construction must be greater than or equal to 2 * m");
    }
  }

  private static TableDescriptor withParameters(
      TableDescriptor table, IndexDescriptor index, OptionList parameters) {
    IndexMethod method = index.method();
    return method == null
        ? table.declaring(all -> all.withIndex(index, it -> it.withParameters(parameters)))
        : table.withIndexChanged(index.withMethod(method.withOptions(parameters)));
  }

  /// @param column the number of a key, from 1
  private static TableDescriptor withTarget(
      TableDescriptor table,
      IndexDescriptor index,
      String column,
      String target,
      Warnings warnings) {
    List<IndexColumn> keys = HashSharding.columns(table, index);
    int place = column.matches("[0-9]{1,4}") ? Integer.parseInt(column) - 1 : -1;
    if (place < 0 || place >= keys.size() || !table.column(keys.get(place).columnId()).hidden()) {
      warnings.add(
          "column %s of index \"%s\" is not the number of an expression"
              .formatted(column, index.name()));
      return table;
    }
    int old = table.declarations().index(index).key(place).statisticsTarget();
    int changed = ColumnDeclarations.target(target, old, warnings);
    return table.declaring(all ->
        all.withIndex(index, it -> it.withKey(place, key -> key.withStatisticsTarget(changed))));
  }
}
