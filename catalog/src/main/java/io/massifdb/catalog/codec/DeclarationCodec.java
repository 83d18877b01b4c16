package io.massifdb.catalog.codec;

import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.OptionList;
import io.massifdb.catalog.descriptor.StatisticsObject;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.proto.CatalogProto.Column;
import io.massifdb.catalog.proto.CatalogProto.Index;
import io.massifdb.catalog.proto.CatalogProto.Table;
import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The part of [DescriptorCodec] about comments and [Declarations], which are only shown.
public final class DeclarationCodec {

  private DeclarationCodec() {}

  static List<Table.Comment> encode(ObjectComments comments) {
    return Each.map(
        comments.list(),
        it ->
            Table.Comment.newBuilder()
                .setOn(it.target().kind())
                .setName(it.target().name())
                .setObjectId(it.target().id())
                .setText(it.text())
                .build());
  }

  static ObjectComments comments(List<Table.Comment> comments) {
    return new ObjectComments(
        Each.map(
            comments,
            it ->
                new ObjectComments.Comment(
                    new ObjectComments.Target(it.getOn(), it.getName(), it.getObjectId()),
                    it.getText())));
  }

  /// Adds the table's declarations to a message that has its columns and indexes.
  static void encode(TableDescriptor table, Table.Builder message) {
    Declarations declared = table.declarations();
    if (declared.equals(Declarations.NONE)) {
      return;
    }
    message.setUnlogged(declared.unlogged()).addAllParameters(declared.parameters().entries());
    if (!declared.partitionClasses().isEmpty()) {
      for (int place = 0; place < table.partitioning().keyColumnIds().size(); place++) {
        message.addPartitionClasses(declared.partitionClasses().getOrDefault(place, ""));
      }
    }
    for (StatisticsObject each : declared.statistics()) {
      message
          .addStatisticsBuilder()
          .setNumber(each.number())
          .setName(each.name())
          .addAllColumnIds(each.columnIds())
          .setKinds(each.kinds())
          .setStatisticsTarget(each.target());
    }
    message.getColumnsBuilderList().forEach(it -> encode(declared.column(it.getId()), it));
    encode(declared.index(table.primary()), message.getPrimaryBuilder());
    for (int i = 0; i < table.indexes().size(); i++) {
      encode(declared.index(table.indexes().get(i)), message.getIndexesBuilder(i));
    }
  }

  private static void encode(Declarations.OfColumn column, Column.Builder message) {
    message
        .setStorage(column.storage())
        .setCompression(column.compression())
        .addAllOptions(column.options().entries());
    if (column.statisticsTarget() != Declarations.DEFAULT_TARGET) {
      message.setStatisticsTarget(column.statisticsTarget());
    }
  }

  private static void encode(Declarations.OfIndex index, Index.Builder message) {
    message.addAllParameters(index.parameters().entries()).setClustered(index.clustered());
    index
        .keys()
        .forEach((place, key) ->
            message
                .addDeclaredKeysBuilder()
                .setPlace(place)
                .setOperatorClass(key.operatorClass())
                .addAllOptions(key.options().entries())
                .setStatisticsTarget(key.statisticsTarget()));
  }

  static Declarations decode(Table table) {
    Map<Integer, String> classes = new TreeMap<>();
    table.getPartitionClassesList().forEach(it -> classes.put(classes.size(), it));
    Map<Integer, Declarations.OfColumn> columns = new TreeMap<>();
    for (Column column : table.getColumnsList()) {
      columns.put(
          column.getId(),
          new Declarations.OfColumn(
              column.getStorage(),
              column.getCompression(),
              column.hasStatisticsTarget()
                  ? column.getStatisticsTarget()
                  : Declarations.DEFAULT_TARGET,
              new OptionList(column.getOptionsList())));
    }
    Map<Long, Declarations.OfIndex> indexes = new TreeMap<>();
    indexes.put(table.getPrimary().getOid(), decode(table.getPrimary()));
    table.getIndexesList().forEach(it -> indexes.put(it.getOid(), decode(it)));
    return new Declarations(
        table.getUnlogged(),
        new OptionList(table.getParametersList()),
        classes,
        columns,
        indexes,
        Each.map(
            table.getStatisticsList(),
            it ->
                new StatisticsObject(
                    it.getNumber(),
                    it.getName(),
                    it.getColumnIdsList(),
                    it.getKinds(),
                    it.getStatisticsTarget())));
  }

  private static Declarations.OfIndex decode(Index index) {
    Map<Integer, Declarations.OfKey> keys = new TreeMap<>();
    for (Index.DeclaredKey key : index.getDeclaredKeysList()) {
      keys.put(
          key.getPlace(),
          new Declarations.OfKey(
              key.getOperatorClass(),
              new OptionList(key.getOptionsList()),
              key.getStatisticsTarget()));
    }
    return new Declarations.OfIndex(
        new OptionList(index.getParametersList()), index.getClustered(), keys);
  }
}
