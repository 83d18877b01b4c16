package io.massifdb.backup.restore;

import io.massifdb.backup.restore.catalog.IdMap;
import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.PartitionBound;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableTriggers;
import io.massifdb.catalog.descriptor.Trigger;
import io.massifdb.catalog.partition.PartitionScheme;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.catalog.partition.TenantGroups;
import io.massifdb.cluster.job.JobErrors;
import io.massifdb.ddl.Names;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.partition.PartitionUpkeep;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.datatype.CanonicalText;
import io.massifdb.expression.text.Quoting;
import io.massifdb.expression.type.SqlType;
import io.massifdb.kvapi.GroupKeys;
import io.massifdb.sqlengine.statement.job.JobTransaction;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A dropped partition whose parent still exists. It is restored as a table of its own, gets the
/// constraints that the parent has today, and is attached again, which gives it the parent's
/// indexes, keys and triggers.
///
/// @param then the catalog of the moment, which has the partition as `old`
record Orphan(TableDescriptor old, CatalogSnapshot then) {
  private TableDescriptor oldParent() {
    return then.table(old.partitioning().parentId()).orElseThrow();
  }

  /// Detaches the partition, without what its parent gives it again or has given up since.
  CatalogSnapshot detachedIn(CatalogSnapshot source, CatalogSnapshot today) {
    TableDescriptor parent = today.table(oldParent().id()).orElseThrow();
    Set<String> outdated = new TreeSet<>();
    for (CheckConstraint check : oldParent().checks()) {
      if (!Each.any(parent.checks(), it -> it.withValidated(check.validated()).equals(check))) {
        outdated.add(check.name());
      }
    }
    CatalogSnapshot catalog = PartitionUpkeep.unlinked(old, source);
    for (TableDescriptor table : PartitionTree.subtree(catalog, old)) {
      catalog =
          catalog.with(
              withNullsAllowed(table, parent)
                  .withChecks(Each.filter(table.checks(), it -> !outdated.contains(it.name())))
                  .withTriggers(table.triggers().without(this::isInherited))
                  .withPartitioning(
                      table.id() == old.id()
                          ? table.partitioning().withParent(0)
                          : table.partitioning()));
    }
    return catalog;
  }

  /// Returns the tenant group that ATTACH PARTITION will give the partition and the tables below
  /// it, by their old ids. Rows that are ingested there need not be copied a second time.
  Map<Long, Long> groups(CatalogSnapshot today) {
    TableDescriptor parent = today.table(oldParent().id()).orElseThrow();
    long group =
        parent.tenancy().groupName().isEmpty()
            ? TenantGroups.wantedNumber(today::table, parent)
            : TenantGroups.number(parent, oldParent().partitioning().boundOf(old.id()));
    Map<Long, Long> groups = new TreeMap<>();
    if (group != GroupKeys.NONE) {
      PartitionTree.subtree(then, old).forEach(it -> groups.put(it.id(), group));
    }
    return groups;
  }

  private boolean isInherited(Trigger trigger) {
    return PartitionTree.original(oldParent(), trigger).isPresent();
  }

  /// Follows DROP NOT NULL of the parent, where the table's own definition allows NULL.
  private TableDescriptor withNullsAllowed(TableDescriptor table, TableDescriptor parent) {
    TableDescriptor result = table;
    for (ColumnDescriptor was :
        Each.filter(oldParent().visibleColumns(), ColumnDescriptor::rejectsNull)) {
      ColumnDescriptor own = table.column(was.name()).orElseThrow();
      if (parent.findColumn(was.id()).filter(it -> !it.rejectsNull()).isPresent()
          && !own.filling().isIdentity()
          && table.primaryKey().filter(it -> it.uses(own.id())).isEmpty()) {
        result = result.withColumn(own.id(), it -> it.withNullable(true));
      }
    }
    return result;
  }

  void attach(JobTransaction transaction, Statement statement, IdMap ids) {
    CatalogSnapshot catalog = transaction.context().catalog();
    TableDescriptor parent =
        catalog
            .table(oldParent().id())
            .orElseThrow(() ->
                new SqlException(
                    SqlState.UNDEFINED_TABLE,
                    "table \"" + oldParent().name() + "\" was dropped during the restore"));
    TableDescriptor copy = catalog.table(ids.id(old.id())).orElseThrow();
    String name = Names.qualified(copy, catalog);
    try {
      Refill.requireSameColumns(oldParent(), parent);
      for (String action : lackingConstraints(copy, parent, transaction)) {
        transaction.define("ALTER TABLE " + name + " " + action);
      }
      transaction.define(
          "ALTER TABLE %s ATTACH PARTITION %s %s"
              .formatted(Names.qualified(parent, catalog), name, bound(parent)));
    } catch (SqlException e) {
      throw JobErrors.isTransient(e)
          ? e
          : e.withHint(
              "Restore partition \""
                  + old.name()
                  + "\" as a table of its own WITH new_table_name.");
    }
    transaction.change(statement, _ -> List.of(), it -> withOwnTriggerStates(it, ids));
  }

  /// The actions of ALTER TABLE that ATTACH PARTITION asks for. They test the restored rows.
  private static List<String> lackingConstraints(
      TableDescriptor copy, TableDescriptor parent, JobTransaction transaction) {
    List<String> actions = new ArrayList<>();
    for (ColumnDescriptor column :
        Each.filter(parent.visibleColumns(), ColumnDescriptor::rejectsNull)) {
      ColumnDescriptor own = copy.column(column.name()).orElse(column);
      if (own.nullable() && !column.nullable()) {
        actions.add("ALTER COLUMN " + Names.quoted(column.name()) + " SET NOT NULL");
      } else if (!own.rejectsNull()) {
        actions.add("ADD NOT NULL " + Names.quoted(column.name()) + " NOT VALID");
      }
    }
    for (Definition definition :
        Each.filter(Definition.of(parent), it -> it.kind() == Definition.Kind.CHECK)) {
      CheckConstraint check = parent.checks().get(definition.number());
      if (!copy.hasConstraint(check.name())) {
        actions.add(
            "ADD CONSTRAINT %s CHECK (%s)%s"
                .formatted(
                    Names.quoted(check.name()),
                    Definitions.byName(definition, transaction.context()),
                    check.validated() ? "" : check.enforced() ? " NOT VALID" : " NOT ENFORCED"));
      } else if (check.validated()
          && Each.any(copy.checks(), it -> it.name().equals(check.name()) && !it.validated())) {
        actions.add("VALIDATE CONSTRAINT " + Names.quoted(check.name()));
      }
    }
    return actions;
  }

  /// A partition can disable, or comment on, its clone of a parent's trigger.
  private CatalogSnapshot withOwnTriggerStates(CatalogSnapshot attached, IdMap ids) {
    CatalogSnapshot catalog = attached;
    for (TableDescriptor was : PartitionTree.subtree(then, old)) {
      TableDescriptor table = catalog.table(ids.id(was.id())).orElseThrow();
      TableTriggers triggers = table.triggers();
      for (Trigger own : Each.filter(was.triggers().list(), this::isInherited)) {
        Trigger clone = triggers.named(own.name()).orElse(null);
        if (clone != null) {
          boolean followed =
              PartitionTree.original(oldParent(), own).orElseThrow().mode() == own.mode();
          triggers =
              triggers.with(
                  clone.withComment(own.comment()).withMode(followed ? clone.mode() : own.mode()));
        }
      }
      if (!triggers.equals(table.triggers())) {
        catalog = catalog.with(table.withTriggers(triggers).withVersion(table.version() + 1));
      }
    }
    return catalog;
  }

  private String bound(TableDescriptor parent) {
    List<SqlType> types = PartitionScheme.of(parent).types();
    return switch (oldParent().partitioning().boundOf(old.id())) {
      case PartitionBound.Default _ -> "DEFAULT";
      case PartitionBound.In in ->
          "FOR VALUES IN "
              + values(in.values(), Collections.nCopies(in.values().size(), types.getFirst()));
      case PartitionBound.Range range ->
          "FOR VALUES FROM " + values(range.from(), types) + " TO " + values(range.to(), types);
      case PartitionBound.Hash hash ->
          "FOR VALUES WITH (MODULUS " + hash.modulus() + ", REMAINDER " + hash.remainder() + ")";
    };
  }

  private static String values(List<PartitionBound.Value> values, List<SqlType> types) {
    List<String> texts = new ArrayList<>();
    for (PartitionBound.Value value : values) {
      SqlType type = types.get(texts.size());
      Object datum = value.datum(type);
      if (datum != null) {
        texts.add(Quoting.literal(CanonicalText.withOids(datum, type)));
      } else {
        texts.add(value.limit() == PartitionBound.Limit.VALUE ? "NULL" : value.limit().name());
      }
    }
    return "(" + String.join(", ", texts) + ")";
  }
}
