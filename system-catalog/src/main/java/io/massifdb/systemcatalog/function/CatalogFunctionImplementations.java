package io.massifdb.systemcatalog.function;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.descriptor.DefinedConfiguration;
import io.massifdb.catalog.descriptor.DefinedDictionary;
import io.massifdb.catalog.descriptor.RoleDescriptor;
import io.massifdb.catalog.descriptor.RoutineDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.name.CatalogNames;
import io.massifdb.catalog.privilege.Rights;
import io.massifdb.catalog.publication.PublishedTable;
import io.massifdb.catalog.publication.ReplicaIdentity;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.CatalogFunctionPort;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.registry.PostgresSignature.Parameter;
import io.massifdb.expression.search.Configuration;
import io.massifdb.expression.search.Dictionary;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.text.TextEncoding;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.type.TypeKind;
import io.massifdb.expression.value.ArrayValue;
import io.massifdb.expression.value.RecordValue;
import io.massifdb.systemcatalog.SystemTables;
import io.massifdb.systemcatalog.builtin.FunctionCatalog;
import io.massifdb.systemcatalog.database.AclItems;
import io.massifdb.systemcatalog.database.DatabaseView;
import io.massifdb.systemcatalog.database.DomainConstraint;
import io.massifdb.systemcatalog.database.DomainNotNull;
import io.massifdb.systemcatalog.database.NodeTrees;
import io.massifdb.systemcatalog.database.RelationView;
import io.massifdb.systemcatalog.database.SyntheticOids;
import io.massifdb.systemcatalog.database.TableIndex;
import io.massifdb.systemcatalog.database.Updatability;
import io.massifdb.systemcatalog.definition.ObjectDefinitions;
import io.massifdb.systemcatalog.definition.TriggerTexts;
import io.massifdb.systemcatalog.extension.ExtensionCatalog;
import io.massifdb.systemcatalog.partition.PartitionCatalog;
import io.massifdb.systemcatalog.partition.PartitionTexts;
import io.massifdb.systemcatalog.partition.TenantNodes;
import io.massifdb.systemcatalog.pgcatalog.PgCollation;
import io.massifdb.systemcatalog.pgcatalog.PgDatabase;
import io.massifdb.systemcatalog.pgcatalog.PgDescription;
import io.massifdb.systemcatalog.pgcatalog.PgSequences;
import io.massifdb.systemcatalog.pgcatalog.PgShdescription;
import io.massifdb.systemcatalog.pgcatalog.PgStatisticExt;
import io.massifdb.systemcatalog.replication.PublicationCatalog;
import io.massifdb.systemcatalog.routine.RoutineRows;
import io.massifdb.systemcatalog.routine.RoutineTexts;
import io.massifdb.systemcatalog.state.SystemContext;
import io.massifdb.systemcatalog.statistics.StatisticsFunctions;
import io.massifdb.systemcatalog.statistics.StatisticsImport;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The functions about the catalog, for one statement of one session: `reg*` names, definitions as
/// SQL text, visibility, privileges, sizes.
///
/// Functions about the session itself (`pg_backend_pid`, `inet_client_addr`, advisory locks ...)
/// are not here: the session answers them before it asks this class. Confined to one statement.
public final class CatalogFunctionImplementations implements CatalogFunctionPort {

  private final DatabaseView database;
  private final ObjectDefinitions definitions;
  private final RegisteredNames names;
  private final PrivilegeFunctions privileges;
  private final SizeFunctions sizes;
  private final CatalogRows catalogRows;
  private final ObjectDescriptions objects;
  private final ObjectAddresses addresses;
  private final WrittenTypes types;

  public CatalogFunctionImplementations(SystemContext context) {
    this.database = new DatabaseView(context);
    this.definitions = new ObjectDefinitions(database);
    this.names = new RegisteredNames(database);
    this.catalogRows = new CatalogRows(database);
    this.privileges = new PrivilegeFunctions(database, names, catalogRows);
    this.sizes = new SizeFunctions(database, privileges);
    this.objects = new ObjectDescriptions(database, names, catalogRows);
    this.addresses = new ObjectAddresses(database, names, catalogRows);
    this.types = new WrittenTypes(database);
  }

  /// Whether it answers for the same catalog, user and search path.
  public boolean isFor(SystemContext context) {
    return database.context().equals(context);
  }

  @Override
  public @Nullable Long lookUp(TypeKind kind, String name) {
    return names.lookUp(kind, name);
  }

  @Override
  public @Nullable Long lookUpStored(TypeKind kind, String name) {
    return new RegisteredNames(database, _ -> {}).lookUp(kind, name);
  }

  @Override
  public SqlType type(String name) {
    return types.of(name);
  }

  @Override
  public boolean hidesType(String name) {
    return database.hidesType(name);
  }

  @Override
  public @Nullable Configuration searchConfiguration(long oid) {
    return ExtensionCatalog.names(database).installations().find(oid)
            instanceof DefinedConfiguration it
        ? it.configuration()
        : null;
  }

  @Override
  public @Nullable Dictionary searchDictionary(long oid) {
    return ExtensionCatalog.names(database).installations().find(oid)
            instanceof DefinedDictionary it
        ? it.dictionary()
        : null;
  }

  @Override
  public @Nullable String display(TypeKind kind, long oid) {
    return Quoting.at(database.postgresVersion(), () -> names.display(kind, oid));
  }

  @Override
  public @Nullable Object call(String function, List<@Nullable Object> arguments) {
    return Quoting.at(database.postgresVersion(), () -> value(function, arguments));
  }

  private @Nullable Object value(String function, List<@Nullable Object> arguments) {
    if (StatisticsImport.includes(function)) {
      return StatisticsImport.call(function, arguments, database);
    }
    if (function.startsWith("pg_stat_")) {
      return StatisticsFunctions.call(function, arguments, database);
    }
    return function.startsWith("has_") || function.equals("pg_has_role")
        ? (Object) privileges.call(function, arguments)
        : function.endsWith("_is_visible")
            ? new Visibility(database).of(function, oid(arguments, 0))
            : function.startsWith("pg_get_")
                ? definition(function, arguments)
                : other(function, arguments);
  }

  @Override
  public List<RecordValue> rows(String function, List<@Nullable Object> arguments) {
    if (ViewFunctions.includes(function)) {
      return ViewFunctions.rows(function, database);
    }
    return switch (function) {
      case "pg_tablespace_databases" ->
          database.catalog().databases().stream()
              .filter(_ -> oid(arguments, 0) == PgDatabase.DEFAULT_TABLESPACE)
              .map(it -> new RecordValue(List.of(SqlType.OID), List.of(it.id())))
              .toList();
      case "massif_ranges_of" -> RelationRanges.of(oid(arguments, 0), database);
      case "massif_tenant_node" ->
          TenantNodes.of((String) arguments.get(0), (String) arguments.get(1), database, this);
      case "pg_get_publication_tables" ->
          arguments.getFirst() instanceof ArrayValue publications
              ? PublicationCatalog.tablesOfAll(publications, database)
              : PublicationCatalog.tablesOf(text(arguments, 0), database);
      case "pg_partition_tree" -> PartitionCatalog.tree(oid(arguments, 0), database);
      case "pg_partition_ancestors" ->
          Each.map(
              PartitionCatalog.ancestors(oid(arguments, 0), database),
              it -> new RecordValue(List.of(SqlType.of(TypeKind.REGCLASS)), List.of(it)));
      case "pg_get_catalog_foreign_keys" -> CatalogSets.foreignKeys();
      case "pg_get_keywords" -> CatalogSets.keywords(database.postgresVersion());
      case "pg_stat_statements" -> StatisticsFunctions.statements(flag(arguments, 0), database);
      case "pg_options_to_table" ->
          CatalogSets.options((ArrayValue) requireNonNull(arguments.getFirst()));
      case "aclexplode" ->
          AclItems.explode((ArrayValue) requireNonNull(arguments.getFirst()), database);
      default -> throw new AssertionError("no function of the catalog: " + function);
    };
  }

  private @Nullable Object definition(String function, List<@Nullable Object> arguments) {
    if (function.equals("pg_get_function_arg_default")) {
      return argumentDefault(oid(arguments, 0), oid(arguments, 1) - 1);
    }
    RoutineDescriptor routine =
        function.startsWith("pg_get_function")
            ? RoutineRows.of(oid(arguments, 0), database).orElse(null)
            : null;
    if (routine != null) {
      Rights rights = database.context().rights();
      if ((function.equals("pg_get_functiondef") || function.equals("pg_get_function_sqlbody"))
          && !rights.isOpen(routine)
          && !rights.maySeeTextsOf(routine)) {
        throw Rights.withHistoryHint(Rights.denied(routine.kindName(), routine.name()));
      }
      return requireNonNull(names.routine(oid(arguments, 0))).get(function);
    }
    return switch (function) {
      case "pg_get_expr" -> expressions(text(arguments, 0), flag(arguments, 2));
      case "pg_get_indexdef" -> indexDefinition(arguments);
      case "pg_get_constraintdef" -> constraintDefinition(oid(arguments, 0), flag(arguments, 1));
      case "pg_get_triggerdef" ->
          TriggerTexts.definition(database, oid(arguments, 0), flag(arguments, 1));
      case "pg_get_object_address" ->
          addresses.find(
              text(arguments, 0),
              (ArrayValue) requireNonNull(arguments.get(1)),
              (ArrayValue) requireNonNull(arguments.get(2)));
      case "pg_get_viewdef" -> viewDefinition(arguments);
      case "pg_get_userbyid" ->
          database
              .catalog()
              .role(oid(arguments, 0))
              .map(RoleDescriptor::name)
              .orElse("unknown (OID=" + oid(arguments, 0) + ")");
      case "pg_get_serial_sequence" -> serialSequence(text(arguments, 0), text(arguments, 1));
      case "pg_get_function_arguments", "pg_get_function_identity_arguments" ->
          function(arguments).map(it -> it.arguments(!function.contains("identity"))).orElse(null);
      case "pg_get_function_result" -> function(arguments).map(FunctionTexts::result).orElse(null);
      case "pg_get_replica_identity_index" ->
          database
              .table(oid(arguments, 0))
              .flatMap(ReplicaIdentity::index)
              .map(it -> it.oid())
              .orElse(null);
      case "pg_get_partkeydef" -> PartitionTexts.key(oid(arguments, 0), database);
      case "pg_get_partition_constraintdef" ->
          PartitionTexts.constraint(oid(arguments, 0), database);
      case "pg_get_acl" -> catalogRows.acl(oid(arguments, 0), oid(arguments, 1), oid(arguments, 2));
      case "pg_get_sequence_data" -> PgSequences.data(oid(arguments, 0), database);
      case "pg_get_ruledef" -> rule(oid(arguments, 0));
      case "pg_get_statisticsobjdef" -> PgStatisticExt.definition(oid(arguments, 0), database);
      case "pg_get_statisticsobjdef_columns" -> PgStatisticExt.columns(oid(arguments, 0), database);
      // These objects do not exist here, so every oid is unknown.
      case "pg_get_functiondef", "pg_get_function_sqlbody" -> null;
      default -> throw unsupported(function);
    };
  }

  private @Nullable Object other(String function, List<@Nullable Object> arguments) {
    return switch (function) {
      case "obj_description" ->
          description(oid(arguments, 0), 0, arguments.size() > 1 ? text(arguments, 1) : "");
      case "col_description" -> description(oid(arguments, 0), (int) oid(arguments, 1), "pg_class");
      case "shobj_description" ->
          PgShdescription.of(oid(arguments, 0), text(arguments, 1), database);
      case "pg_describe_object" ->
          objects.of(oid(arguments, 0), oid(arguments, 1), oid(arguments, 2));
      case "pg_identify_object" ->
          addresses.identity(oid(arguments, 0), oid(arguments, 1), oid(arguments, 2));
      case "pg_identify_object_as_address" ->
          addresses.parts(oid(arguments, 0), oid(arguments, 1), oid(arguments, 2));
      case "makeaclitem" ->
          AclItems.make(
              oid(arguments, 0),
              oid(arguments, 1),
              text(arguments, 2),
              flag(arguments, 3),
              database);
      case "pg_filenode_relation" ->
          database
              .relation(oid(arguments, 1))
              .filter(
                  _ -> oid(arguments, 0) == 0 || oid(arguments, 0) == PgDatabase.DEFAULT_TABLESPACE)
              .map(RelationView::oid)
              .orElse(null);
      case "pg_partition_root" ->
          PartitionCatalog.ancestors(oid(arguments, 0), database).reversed().stream()
              .findFirst()
              .orElse(null);
      case "acldefault" -> AclItems.defaults(text(arguments, 0), oid(arguments, 1), database);
      case "pg_relation_size" ->
          sizes.fork(oid(arguments, 0), arguments.size() > 1 ? text(arguments, 1) : "main");
      case "pg_table_size" -> sizes.relation(oid(arguments, 0));
      case "pg_indexes_size" -> sizes.indexes(oid(arguments, 0));
      case "pg_total_relation_size" -> sizes.total(oid(arguments, 0));
      case "pg_database_size" ->
          arguments.getFirst() instanceof String name
              ? sizes.database(name)
              : sizes.database(oid(arguments, 0));
      case "pg_indexam_has_property" ->
          IndexProperties.ofMethod(oid(arguments, 0), text(arguments, 1));
      case "pg_index_has_property" ->
          database
              .index(oid(arguments, 0))
              .map(it -> IndexProperties.ofIndex(it.index(), text(arguments, 1)))
              .orElse(null);
      case "pg_index_column_has_property" ->
          database
              .index(oid(arguments, 0))
              .map(
                  it -> IndexProperties.ofColumn(it.index(), oid(arguments, 1), text(arguments, 2)))
              .orElse(null);
      case "pg_collation_actual_version" -> PgCollation.actualVersion(oid(arguments, 0), database);
      case "pg_database_collation_actual_version" ->
          PgDatabase.actualCollationVersion(oid(arguments, 0), database);
      case "pg_tablespace_size" ->
          arguments.getFirst() instanceof String name
              ? sizes.tablespace(name, catalogRows)
              : sizes.tablespace(oid(arguments, 0));
      case "pg_relation_filenode" ->
          database.relation(oid(arguments, 0)).map(RelationView::oid).orElse(null);
      case "pg_relation_is_publishable" ->
          database
              .table(oid(arguments, 0))
              .filter(table -> !table.declarations().unlogged())
              .map(table -> PublishedTable.isPublishable(table, database.catalog()))
              .orElse(false);
      case "pg_encoding_to_char" ->
          Optional.ofNullable(TextEncoding.ofNumber(oid(arguments, 0))).map(Enum::name).orElse("");
      case "pg_char_to_encoding" ->
          Optional.ofNullable(TextEncoding.find(text(arguments, 0)))
              .map(it -> (long) it.number())
              .orElse(-1L);
      case "getdatabaseencoding" -> TextEncoding.UTF8.name();
      case "pg_is_in_recovery" -> false;
      case "pg_is_other_temp_schema" ->
          database.isOtherTemporary(database.schemaName(oid(arguments, 0)));
      case "pg_relation_is_updatable" ->
          (long) new Updatability(database, flag(arguments, 1)).ofRelation(oid(arguments, 0));
      case "pg_column_is_updatable" ->
          new Updatability(database, flag(arguments, 2))
              .ofColumn(oid(arguments, 0), oid(arguments, 1));
      case "_pg_index_position" ->
          database
              .index(oid(arguments, 0))
              .map(it -> IndexProperties.position(it, oid(arguments, 1)))
              .orElse(null);
      case "row_security_active" -> isRestricted(arguments);
      case "pg_my_temp_schema" ->
          database
              .schema(CatalogNames.schema("pg_temp", database.searchPath()))
              .map(DatabaseView.SchemaView::oid)
              .orElse(0L);
      case "pg_postmaster_start_time", "pg_conf_load_time" -> database.state().startedMicros();
      case "pg_tablespace_location" -> "";
      case "pg_basetype" -> types.base(oid(arguments, 0), names);
      case "to_regtypemod" -> types.modifier(text(arguments, 0));
      case "pg_sequence_last_value" -> PgSequences.lastValue(oid(arguments, 0), database);
      default -> throw unsupported(function);
    };
  }

  private @Nullable String description(long object, int column, String catalog) {
    return PgDescription.of(
        object,
        column,
        listedIn ->
            catalog.isEmpty()
                || SystemTables.standard()
                    .findInPgCatalog(catalog)
                    .filter(it -> it.relation().oid() == listedIn)
                    .isPresent(),
        database.context());
  }

  /// @param place among all parameters, from 0
  private @Nullable String argumentDefault(long oid, long place) {
    if (place < 0) {
      return null;
    }
    FunctionCatalog.Entry builtIn = names.functions().find(oid);
    if (builtIn != null) {
      List<Parameter> parameters = builtIn.parameters();
      return place < parameters.size() ? parameters.get((int) place).defaultSql() : null;
    }
    return RoutineRows.of(oid, database)
        .filter(it -> place < it.parameters().size())
        .map(it -> RoutineTexts.defaultOf(it, (int) place, database))
        .orElse(null);
  }

  private static SqlException unsupported(String function) {
    return new SqlException(
        SqlState.FEATURE_NOT_SUPPORTED, "function " + function + " is not supported");
  }

  private @Nullable String expressions(String tree, boolean pretty) {
    if (PartitionTexts.isBound(tree)) {
      return PartitionTexts.bound(tree, database, this);
    }
    List<String> texts =
        NodeTrees.definitions(tree, database).stream()
            .map(it -> definitions.expression(it, pretty))
            .toList();
    return texts.isEmpty() ? null : String.join(", ", texts);
  }

  private @Nullable String indexDefinition(List<@Nullable Object> arguments) {
    TableIndex index = database.index(oid(arguments, 0)).orElse(null);
    if (index == null) {
      return null;
    }
    int column = arguments.size() > 1 ? (int) oid(arguments, 1) : 0;
    return column == 0
        ? definitions.index(index, flag(arguments, 2))
        : definitions.indexColumn(index, column, flag(arguments, 2));
  }

  private @Nullable String constraintDefinition(long oid, boolean pretty) {
    return database
        .constraint(oid)
        .map(found -> definitions.constraint(found, pretty))
        .or(() ->
            DomainConstraint.of(database.owners(oid), database).stream()
                .filter(found -> found.oid() == oid)
                .map(found ->
                    definitions.check(found.condition(), pretty)
                        + (found.isValidated() ? "" : " NOT VALID"))
                .findFirst())
        .or(() ->
            DomainNotNull.of(database.owners(oid), database).stream()
                .filter(found -> found.oid() == oid)
                .map(_ -> "NOT NULL")
                .findFirst())
        .or(() -> TriggerTexts.constraint(database, oid))
        .orElse(null);
  }

  private boolean isRestricted(List<@Nullable Object> arguments) {
    Long oid =
        arguments.getFirst() instanceof String name
            ? names.lookUp(TypeKind.REGCLASS, name)
            : (Long) arguments.getFirst();
    if (oid == null) {
      throw new SqlException(
          SqlState.UNDEFINED_TABLE, "relation \"" + text(arguments, 0) + "\" does not exist");
    }
    return database
        .table(oid)
        .filter(it -> database.context().rights().isSubjectToPolicies(it))
        .isPresent();
  }

  private @Nullable String viewDefinition(List<@Nullable Object> arguments) {
    long oid =
        arguments.getFirst() instanceof String name
            ? names.existingRelation(name)
            : oid(arguments, 0);
    return database
        .table(oid)
        .filter(found -> found.viewSql() != null)
        .map(view ->
            arguments.getLast() instanceof Number width && arguments.size() > 1
                ? definitions.view(view, true, width.intValue())
                : definitions.view(view, flag(arguments, 1), 0))
        .orElse(null);
  }

  private @Nullable String rule(long oid) {
    for (TableDescriptor view : database.owningTables(oid).toList()) {
      if (view.viewSql() != null && SyntheticOids.of(view.id(), 0) == oid) {
        String name =
            ObjectDefinitions.qualified(database.schemaName(view.schemaId()), view.name());
        return "CREATE RULE \"_RETURN\" AS\n    ON SELECT TO "
            + name
            + " DO INSTEAD "
            + definitions.view(view);
      }
    }
    return null;
  }

  /// The sequence that a column owns, qualified; null if the column has none.
  private @Nullable String serialSequence(String table, String column) {
    long oid = names.existingRelation(table);
    TableDescriptor found = database.table(oid).orElse(null);
    if (found == null || found.column(column).isEmpty()) {
      throw new SqlException(
          SqlState.UNDEFINED_COLUMN,
          "column \"" + column + "\" of relation \"" + table + "\" does not exist");
    }
    return database.catalog().ownedSequences(oid, found.column(column).orElseThrow().id()).stream()
        .findFirst()
        .flatMap(sequence -> database.relation(sequence.id()))
        .map(sequence -> ObjectDefinitions.qualified(sequence.schema(), sequence.name()))
        .orElse(null);
  }

  private Optional<FunctionTexts> function(List<@Nullable Object> arguments) {
    return Optional.ofNullable(names.functions().find(oid(arguments, 0)))
        .map(it -> new FunctionTexts(it, names, database));
  }

  private static long number(@Nullable Object value) {
    if (value instanceof Number number) {
      return number.longValue();
    }
    throw new AssertionError("not a number: " + value);
  }

  static long oid(List<@Nullable Object> arguments, int index) {
    return number(arguments.get(index));
  }

  static String text(List<@Nullable Object> arguments, int index) {
    return String.valueOf(arguments.get(index));
  }

  private static boolean flag(List<@Nullable Object> arguments, int index) {
    return index < arguments.size() && Boolean.TRUE.equals(arguments.get(index));
  }
}
