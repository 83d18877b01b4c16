package io.massifdb.systemcatalog.pgcatalog;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.grant.Privilege;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.expression.PostgresVersion;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.systemcatalog.builtin.AccessMethods;
import io.massifdb.systemcatalog.builtin.TypeCatalog;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.ConstraintView;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.RelationView.Kind;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.partition.PartitionCatalog;
import io.massifdb.systemcatalog.table.CatalogTable;
import io.massifdb.systemcatalog.table.RowSet;
import io.massifdb.systemcatalog.table.SystemKey;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// `pg_catalog.pg_class`: every relation.
public final class PgClass extends CatalogTable {
  public static final long OID = 1259;
  private static final long HEAP = 2;

  private static final int PAGE_BYTES = 8192;

  /// The width that PostgreSQL's planner assumes for a value of variable length.
  private static final int VARIABLE_BYTES = 32;

  /// The system tables that have the same rows in every database.
  private static final Set<String> SHARED =
      Set.of(
          "pg_auth_members",
          "pg_authid",
          "pg_database",
          "pg_db_role_setting",
          "pg_parameter_acl",
          "pg_replication_origin",
          "pg_shdepend",
          "pg_shdescription",
          "pg_shseclabel",
          "pg_subscription",
          "pg_tablespace");

  public PgClass() {
    super(
        "pg_class",
        2,
        SystemKey.oid("oid"),
        SystemKey.name("relname"),
        SystemKey.schema("relnamespace"));
  }

  private static boolean hasRowType(RelationView relation) {
    return relation.kind() == Kind.COMPOSITE_TYPE || relation.hasColumnsOfItsOwn();
  }

  @Override
  public void fill(RowSet rows, DatabaseView database) {
    for (RelationView relation : rows.wantedRelations(database)) {
      RowSet.Row row =
          rows.add()
              .set("oid", relation.oid())
              .set("relname", relation.name())
              .set("reltype", hasRowType(relation) ? relation.oid() : 0)
              .set("relnamespace", relation.schemaId())
              .set("relisshared", relation.isSystem() && SHARED.contains(relation.name()))
              .set("relowner", database.roleOid(relation.owner()))
              .set("relam", accessMethod(relation))
              .set("relfilenode", relation.kind() == Kind.VIEW ? 0 : relation.oid())
              .setOnRead("reltuples", session -> rowCount(relation, session))
              .setOnRead("relpages", session -> pageCount(relation, rowCount(relation, session)))
              .set("relpersistence", persistence(relation))
              .set("relkind", relation.kind().letter())
              .set("relnatts", PgAttribute.count(relation))
              .set("relhasrules", relation.kind() == Kind.VIEW)
              .set("relispopulated", isPopulated(relation))
              .set(
                  "relreplident",
                  relation.kind() == Kind.TABLE || relation.kind() == Kind.MATERIALIZED_VIEW
                      ? "d"
                      : "n");
      row.set("relacl", acl(relation, database));
      PartitionCatalog.describe(row, relation);
      row.set("reloptions", array(options(relation)));
      TableDescriptor table = relation.table();
      if (table != null) {
        RowTtl ttl = table.ttl();
        if (ttl != null) {
          row.setOnRead(
              "reloptions",
              session ->
                  array(
                      options(relation)
                          .with(
                              ttl.parameters(
                                  requireNonNull(session.text(Definition.ttlOf(table)))))));
        }
        RowSecurity security = table.properties().security();
        row.set("relrowsecurity", security.has(RowSecurity.Option.ENABLED))
            .set("relforcerowsecurity", security.has(RowSecurity.Option.FORCED));
        if (!table.isView()) {
          row.set(
              "relreplident", String.valueOf(table.properties().replication().identity().letter()));
        }
        row.set("relhasindex", !DatabaseView.indexes(table).isEmpty())
            .set("relchecks", checkCount(table, database.postgresVersion()))
            .set("relhastriggers", hasTriggers(table, database));
      }
    }
  }

  private static String persistence(RelationView relation) {
    boolean unlogged =
        switch (relation.descriptor()) {
          case TableDescriptor table -> table.declarations().unlogged();
          case SequenceDescriptor sequence -> sequence.unlogged();
          case null, default -> false;
        };
    return CatalogNames.isTemporary(relation.schema()) ? "t" : unlogged ? "u" : "p";
  }

  private static OptionList options(RelationView relation) {
    if (!(relation.descriptor() instanceof TableDescriptor table)) {
      return OptionList.NONE;
    }
    IndexDescriptor index = relation.index();
    if (index != null) {
      return AccessMethods.options(new TableIndex(table, index));
    }
    return table.isView() ? table.properties().viewOptions() : table.storageParameters();
  }

  /// Null for none.
  static @Nullable ArrayValue array(OptionList options) {
    return options.isEmpty() ? null : ArrayValue.of(SqlType.TEXT, options.entries());
  }

  private static @Nullable ArrayValue acl(RelationView relation, DatabaseView database) {
    if (relation.index() != null) {
      return null;
    }
    return switch (relation.descriptor()) {
      case TableDescriptor table ->
          AclItems.of("r", table.owner(), whole(table), List.of(), database);
      case SequenceDescriptor sequence ->
          AclItems.of("s", sequence.owner(), sequence.privileges(), List.of(), database);
      case null, default -> null;
    };
  }

  private static List<Privilege> whole(TableDescriptor table) {
    return table.properties().privileges().stream().filter(it -> it.columnId() == 0).toList();
  }

  private static boolean isPopulated(RelationView relation) {
    TableDescriptor table = relation.table();
    return table == null || table.properties().populated();
  }

  private static long accessMethod(RelationView relation) {
    IndexDescriptor index = relation.index();
    if (index != null && relation.descriptor() instanceof TableDescriptor table) {
      return AccessMethods.oid(AccessMethods.of(table, index));
    }
    return relation.kind() == Kind.TABLE || relation.kind() == Kind.MATERIALIZED_VIEW ? HEAP : 0;
  }

  /// `pg_dump` expects this many rows of type `c` in `pg_constraint`.
  private static int checkCount(TableDescriptor table, PostgresVersion version) {
    return table.checks().size()
        + (version.listsLaterConstraints() ? 0 : ConstraintView.NotNull.of(table, version).size());
  }

  /// PostgreSQL checks foreign keys by triggers, and psql asks for references only of tables that
  /// have some.
  static boolean hasTriggers(TableDescriptor table, DatabaseView database) {
    return !table.triggers().list().isEmpty()
        || PartitionTree.lineage(database.catalog(), table).stream()
            .anyMatch(it ->
                !it.foreignKeys().isEmpty() || !database.catalog().referencing(it.id()).isEmpty());
  }

  private static double rowCount(RelationView relation, DatabaseView database) {
    return switch (relation.kind()) {
      case TABLE ->
          relation.isSystem() ? -1 : PartitionCatalog.estimatedRows(relation.oid(), database);
      case MATERIALIZED_VIEW -> database.state().estimatedRows(relation.oid());
      case SEQUENCE -> 1;
      case VIEW, COMPOSITE_TYPE -> -1;
      case INDEX ->
          relation.descriptor() instanceof TableDescriptor table
                  && relation.index() != null
                  && relation.index().predicateSql() == null
              ? database.state().estimatedRows(table.id())
              : -1;
    };
  }

  /// Estimates from the row count and column types, because measuring would query every range on
  /// each read of `pg_class`. Returns 0 if the row count is unknown, as PostgreSQL does.
  private static long pageCount(RelationView relation, double tuples) {
    if (tuples <= 0) {
      return 0;
    }
    long width =
        relation.attributes().stream()
            .mapToLong(it -> TypeCatalog.of(it.type()).length())
            .map(length -> length > 0 ? length : VARIABLE_BYTES)
            .sum();
    return Math.clamp((long) Math.ceil(tuples * width / PAGE_BYTES), 1, Integer.MAX_VALUE);
  }
}
