package io.massifdb.sqlengine.state.authorization;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.DescriptorChange;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TypeDescriptor;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.routine.RoutineParameter;
import io.massifdb.ddl.DdlContext;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.DomainType;
import io.massifdb.expression.type.RangeDefinition;
import io.massifdb.expression.type.RowType;
import io.massifdb.expression.type.SqlType;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the USAGE privilege on types. As in PostgreSQL it guards the uses that would keep the
/// owner from changing the type: columns, fields, domains, signatures and casts. Any role may use
/// values of the type.
public final class TypeUsage {
  private TypeUsage() {}

  /// Checks each use of a type that DDL has added, whichever statement it was.
  public static void requireForNewUses(CatalogSnapshot after, DdlContext context) {
    if (context.rights().isUnrestricted()) {
      return;
    }
    for (DescriptorChange change : after.changesSince(context.catalog())) {
      List<Integer> added = new ArrayList<>(Each.map(uses(change.after()), TypeUsage::oid));
      for (SqlType old : uses(change.before())) {
        added.remove(Integer.valueOf(oid(old)));
      }
      added.forEach(oid -> require(oid, context));
    }
  }

  static void require(SqlType type, DdlContext context) {
    require(oid(type), context);
  }

  private static void require(int oid, DdlContext context) {
    if (context.catalog().relation(oid).orElse(null) instanceof TypeDescriptor type
        && !context.rights().mayUse(type)) {
      throw Rights.denied("type", type.name());
    }
    SqlType builtIn = TypeCatalog.holderOfPrivileges(oid);
    if (builtIn != null && !context.rights().mayUseBuiltIn(builtIn)) {
      throw Rights.denied("type", builtIn.displayName());
    }
  }

  /// An array has the privileges of its elements.
  private static int oid(SqlType type) {
    return (type.isArray() && type.domain() == null ? type.elementWithDomain() : type).catalogOid();
  }

  private static List<SqlType> uses(@Nullable Descriptor object) {
    return switch (object) {
      case TableDescriptor table ->
          table.columns().stream().filter(it -> !it.hidden()).map(ColumnDescriptor::type).toList();
      case TypeDescriptor type ->
          switch (type.type().user()) {
            case DomainType domain -> List.of(domain.base());
            case RowType row -> row.types();
            case RangeDefinition range -> List.of(range.subtype());
            case null, default -> List.of();
          };
      case RoutineDescriptor routine ->
          Stream.concat(
                  routine.parameters().stream().map(RoutineParameter::type),
                  Stream.of(routine.result()))
              .toList();
      case null, default -> List.of();
    };
  }
}
