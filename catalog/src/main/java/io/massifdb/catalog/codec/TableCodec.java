package io.massifdb.catalog.codec;

import static io.massifdb.catalog.codec.DescriptorCodec.map;

import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ForeignKey;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.Inheritance;
import io.massifdb.catalog.descriptor.NotNullConstraint;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.Owner;
import io.massifdb.catalog.descriptor.Partitioning;
import io.massifdb.catalog.descriptor.RowRewrites;
import io.massifdb.catalog.descriptor.RowSecurity;
import io.massifdb.catalog.descriptor.RowTtl;
import io.massifdb.catalog.descriptor.SchemaState;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.descriptor.Tenancy;
import io.massifdb.catalog.proto.CatalogProto.Check;
import io.massifdb.catalog.proto.CatalogProto.Column;
import io.massifdb.catalog.proto.CatalogProto.Index;
import io.massifdb.catalog.proto.CatalogProto.IndexAccess;
import io.massifdb.catalog.proto.CatalogProto.NotNull;
import io.massifdb.catalog.proto.CatalogProto.Reference;
import io.massifdb.catalog.proto.CatalogProto.State;
import io.massifdb.catalog.proto.CatalogProto.Stored;
import io.massifdb.catalog.proto.CatalogProto.Table;
import java.util.Optional;
import java.util.Set;

/// The part of [DescriptorCodec] about tables and views.
final class TableCodec {
  private TableCodec() {}

  static Table encode(TableDescriptor table) {
    TableProperties properties = table.properties();
    Table.Builder message =
        Table.newBuilder()
            .setDatabaseId(table.databaseId())
            .setSchemaId(table.schemaId())
            .setOwner(table.owner().storedName())
            .setOwnerId(table.owner().roleId())
            .addAllPrivileges(AccessCodec.encodeGrants(properties.privileges()))
            .setKind(Table.Kind.valueOf(table.kind().name()))
            .addAllColumns(map(table.columns(), TableCodec::encodeColumn))
            .setPrimary(encodeIndex(table.primary()))
            .addAllIndexes(map(table.indexes(), TableCodec::encodeIndex))
            .addAllChecks(map(table.checks(), TableCodec::encodeCheck))
            .addAllForeignKeys(map(table.foreignKeys(), TableCodec::encodeForeignKey))
            .setNextColumnId(table.nextColumnId())
            .setNextIndexId(table.nextIndexId())
            .setOnCommit(Table.OnCommit.valueOf(properties.onCommit().name()))
            .setPopulated(properties.populated())
            .setTruncations(properties.rewrites().truncations())
            .addAllConvertedColumnIds(properties.rewrites().convertedColumnIds())
            .setTenantGroup(properties.tenancy().groupName())
            .setGroupNumber((int) properties.tenancy().groupNumber())
            .setLocalReads(Table.LocalReads.valueOf(properties.tenancy().localReads().name()))
            .setCheckOption(Table.CheckOption.valueOf(properties.checkOption().name()));
    if (!properties.collationVersion().equals(TableProperties.FIRST_ICU)) {
      message.setCollationVersion(properties.collationVersion());
    }
    message.addAllComments(DeclarationCodec.encode(properties.comments()));
    DeclarationCodec.encode(table, message);
    if (!properties.triggers().equals(TableTriggers.NONE)) {
      message.setTriggers(TriggerCodec.encode(properties.triggers()));
    }
    if (!properties.security().equals(RowSecurity.NONE)) {
      message.setSecurity(RowSecurityCodec.encode(properties.security()));
    }
    if (!table.partitioning().equals(Partitioning.NONE)) {
      message.setPartitions(PartitioningCodec.encode(table.partitioning()));
    }
    if (!table.inheritance().equals(Inheritance.NONE)) {
      message.setInheritance(encodeInheritance(table.inheritance()));
    }
    if (!properties.zone().isInherited()) {
      message.setZone(ZoneCodec.encode(properties.zone()));
    }
    if (!properties.replication().equals(TableReplication.NONE)) {
      message.setReplication(ReplicationCodec.encode(properties.replication()));
    }
    RowTtl ttl = table.ttl();
    if (ttl != null) {
      message
          .getTtlBuilder()
          .setExpressionSql(ttl.expressionSql())
          .addAllParameters(ttl.options().entries());
    }
    Optional.ofNullable(table.viewSql()).ifPresent(message::setViewSql);
    return message.build();
  }

  static TableDescriptor decode(Stored stored) {
    Table table = stored.getTable();
    return new TableDescriptor(
        stored.getId(),
        table.getDatabaseId(),
        table.getSchemaId(),
        stored.getName(),
        TableDescriptor.Kind.valueOf(table.getKind().name()),
        map(table.getColumnsList(), TableCodec::decodeColumn),
        decodeIndex(table.getPrimary()),
        map(table.getIndexesList(), TableCodec::decodeIndex),
        map(table.getChecksList(), TableCodec::decodeCheck),
        map(table.getForeignKeysList(), TableCodec::decodeForeignKey),
        table.getNextColumnId(),
        table.getNextIndexId(),
        stored.getVersion(),
        table.hasViewSql() ? table.getViewSql() : null,
        new Owner(table.getOwnerId(), table.getOwner()),
        new TableProperties(
            TableProperties.OnCommit.valueOf(table.getOnCommit().name()),
            table.getPopulated(),
            DeclarationCodec.comments(table.getCommentsList()),
            AccessCodec.decodeGrants(table.getPrivilegesList()),
            TableProperties.CheckOption.valueOf(table.getCheckOption().name()),
            RowSecurityCodec.decode(table.getSecurity()),
            TriggerCodec.decode(table.getTriggers()),
            ReplicationCodec.decode(table.getReplication()),
            ZoneCodec.decode(table.getZone()),
            PartitioningCodec.decode(table.getPartitions()),
            decodeInheritance(table.getInheritance()),
            DeclarationCodec.decode(table),
            new RowRewrites(table.getTruncations(), table.getConvertedColumnIdsList()),
            new Tenancy(
                table.getTenantGroup(),
                Integer.toUnsignedLong(table.getGroupNumber()),
                Tenancy.LocalReads.valueOf(table.getLocalReads().name())),
            table.hasTtl()
                ? new RowTtl(
                    table.getTtl().getExpressionSql(),
                    new OptionList(table.getTtl().getParametersList()))
                : null,
            table.getCollationVersion().isEmpty()
                ? TableProperties.FIRST_ICU
                : table.getCollationVersion()));
  }

  private static Table.Inheritance encodeInheritance(Inheritance inheritance) {
    return Table.Inheritance.newBuilder()
        .addAllParentIds(inheritance.parentIds())
        .addAllChildIds(inheritance.childIds())
        .addAllColumns(inheritance.columns())
        .addAllChecks(inheritance.checks())
        .addAllNotNullColumns(inheritance.notNulls())
        .build();
  }

  private static Inheritance decodeInheritance(Table.Inheritance inheritance) {
    return new Inheritance(
        inheritance.getParentIdsList(),
        inheritance.getChildIdsList(),
        Set.copyOf(inheritance.getColumnsList()),
        Set.copyOf(inheritance.getChecksList()),
        Set.copyOf(inheritance.getNotNullColumnsList()));
  }

  private static Column encodeColumn(ColumnDescriptor column) {
    Column.Builder message =
        Column.newBuilder()
            .setId(column.id())
            .setName(column.name())
            .setType(TypeCodec.encodeType(column.type()))
            .setNullable(column.nullable())
            .setHidden(column.hidden())
            .setCodePointCollation(column.codePointCollation())
            .setState(State.valueOf(column.state().name()))
            .setOwnedSequenceId(column.ownedSequenceId())
            .setFilling(Column.Filling.valueOf(column.filling().name()));
    Optional.ofNullable(column.defaultSql()).ifPresent(message::setDefaultSql);
    Optional.ofNullable(column.missing()).ifPresent(message::setMissing);
    NotNullConstraint notNull = column.notNull();
    if (notNull != null && (column.nullable() || !notNull.equals(NotNullConstraint.UNNAMED))) {
      message.setNotNull(encodeNotNull(notNull));
    }
    return message.build();
  }

  private static ColumnDescriptor decodeColumn(Column column) {
    return new ColumnDescriptor(
        column.getId(),
        column.getName(),
        TypeCodec.decodeType(column.getType()),
        column.getNullable(),
        column.hasDefaultSql() ? column.getDefaultSql() : null,
        column.getHidden(),
        SchemaState.valueOf(column.getState().name()),
        column.getOwnedSequenceId(),
        ColumnDescriptor.Filling.valueOf(column.getFilling().name()),
        column.hasMissing() ? column.getMissing() : null,
        column.getCodePointCollation(),
        column.hasNotNull() ? decodeNotNull(column.getNotNull()) : null);
  }

  static NotNull encodeNotNull(NotNullConstraint constraint) {
    return NotNull.newBuilder()
        .setName(constraint.name())
        .setNoInherit(constraint.noInherit())
        .setStandalone(constraint.standalone())
        .build();
  }

  static NotNullConstraint decodeNotNull(NotNull constraint) {
    return new NotNullConstraint(
        constraint.getName(), constraint.getNoInherit(), constraint.getStandalone());
  }

  private static Index encodeIndex(IndexDescriptor index) {
    Index.Builder message =
        Index.newBuilder()
            .setId(index.id())
            .setOid(index.oid())
            .setName(index.name())
            .setUnique(index.unique())
            .addAllStoredColumnIds(index.storedColumnIds())
            .setState(State.valueOf(index.state().name()))
            .setConstraint(index.constraint())
            .setConditionColumnId(index.conditionColumnId())
            .setPrimaryKey(index.primaryKey())
            .setTiming(Reference.Timing.valueOf(index.timing().name()))
            .setNullsNotDistinct(index.nullsNotDistinct())
            .setPredicateChanged(index.predicateChanged())
            .setZoneRules(index.zoneRules())
            .addAllOriginalColumnNames(index.originalColumnNames());
    for (IndexColumn key : index.columns()) {
      message
          .addColumnsBuilder()
          .setColumnId(key.columnId())
          .setDescending(key.descending())
          .setNullsFirst(key.nullsFirst())
          .setCodePointCollation(key.codePointCollation());
    }
    IndexMethod method = index.method();
    if (method != null) {
      message
          .getAccessBuilder()
          .setMethod(method.name())
          .addAllOperatorClasses(method.classes())
          .addAllOptions(method.options().entries())
          .addAllExclusionOperators(method.operators())
          .setWithoutOverlaps(method.withoutOverlaps());
    }
    Optional.ofNullable(index.predicateSql()).ifPresent(message::setPredicateSql);
    return message.build();
  }

  private static IndexDescriptor decodeIndex(Index index) {
    return new IndexDescriptor(
        index.getId(),
        index.getOid(),
        index.getName(),
        index.getUnique(),
        map(
            index.getColumnsList(),
            it ->
                new IndexColumn(
                    it.getColumnId(),
                    it.getDescending(),
                    it.getNullsFirst(),
                    it.getCodePointCollation())),
        index.getStoredColumnIdsList(),
        SchemaState.valueOf(index.getState().name()),
        index.getConstraint(),
        index.hasPredicateSql() ? index.getPredicateSql() : null,
        index.getConditionColumnId(),
        index.getPrimaryKey(),
        ForeignKey.Timing.valueOf(index.getTiming().name()),
        index.getNullsNotDistinct(),
        index.hasAccess() ? decodeMethod(index.getAccess()) : null,
        index.getPredicateChanged(),
        index.getOriginalColumnNamesList(),
        index.getZoneRules());
  }

  private static IndexMethod decodeMethod(IndexAccess access) {
    return new IndexMethod(
        access.getMethod(),
        access.getOperatorClassesList(),
        new OptionList(access.getOptionsList()),
        access.getExclusionOperatorsList(),
        access.getWithoutOverlaps());
  }

  private static Check encodeCheck(CheckConstraint check) {
    return Check.newBuilder()
        .setName(check.name())
        .setExpressionSql(check.expressionSql())
        .addAllColumnIds(check.columnIds())
        .setValidated(check.validated())
        .setNotEnforced(!check.enforced())
        .setNoInherit(check.noInherit())
        .build();
  }

  private static CheckConstraint decodeCheck(Check check) {
    return new CheckConstraint(
        check.getName(),
        check.getExpressionSql(),
        check.getColumnIdsList(),
        check.getValidated(),
        !check.getNotEnforced(),
        check.getNoInherit());
  }

  private static Reference encodeForeignKey(ForeignKey key) {
    return Reference.newBuilder()
        .setOid(key.oid())
        .setName(key.name())
        .addAllColumnIds(key.columnIds())
        .setReferencedTableId(key.referencedTableId())
        .addAllReferencedColumnIds(key.referencedColumnIds())
        .setOnDelete(Reference.Action.valueOf(key.onDelete().name()))
        .setOnUpdate(Reference.Action.valueOf(key.onUpdate().name()))
        .setMatchFull(key.matchFull())
        .setTiming(Reference.Timing.valueOf(key.timing().name()))
        .setValidated(key.validated())
        .addAllSetOnDelete(key.setOnDelete())
        .setNotEnforced(!key.enforced())
        .setPeriod(key.period())
        .build();
  }

  private static ForeignKey decodeForeignKey(Reference key) {
    return new ForeignKey(
        key.getOid(),
        key.getName(),
        key.getColumnIdsList(),
        key.getReferencedTableId(),
        key.getReferencedColumnIdsList(),
        ForeignKey.Action.valueOf(key.getOnDelete().name()),
        ForeignKey.Action.valueOf(key.getOnUpdate().name()),
        key.getMatchFull(),
        ForeignKey.Timing.valueOf(key.getTiming().name()),
        key.getValidated(),
        key.getSetOnDeleteList(),
        !key.getNotEnforced(),
        key.getPeriod());
  }
}
