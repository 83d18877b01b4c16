package io.massifdb.ddl.table;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.catalog.descriptor.CheckConstraint;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.ColumnDescriptor.Filling;
import io.massifdb.catalog.descriptor.Declarations;
import io.massifdb.catalog.descriptor.HashSharding;
import io.massifdb.catalog.descriptor.IndexColumn;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.IndexMethod;
import io.massifdb.catalog.descriptor.NotNullNames;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.partition.InheritedIdentities;
import io.massifdb.catalog.partition.PartitionTree;
import io.massifdb.ddl.DdlContext;
import io.massifdb.ddl.SchemaChange;
import io.massifdb.ddl.declaration.ColumnDeclarations;
import io.massifdb.ddl.declaration.StatisticsDeclarations;
import io.massifdb.ddl.definition.Definitions;
import io.massifdb.ddl.index.IndexDefinition;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.text.Quoting;
import io.massifdb.sqlfrontend.parser.SqlParser;
import io.massifdb.sqlfrontend.tree.Ddl;
import io.massifdb.sqlfrontend.tree.Ddl.ColumnDefinition;
import io.massifdb.sqlfrontend.tree.Ddl.TableConstraint;
import io.massifdb.sqlfrontend.tree.Ddl.TableLike;
import io.massifdb.sqlfrontend.tree.Ddl.TableLike.Including;
import io.massifdb.sqlfrontend.tree.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/// Expands the LIKE clauses of one CREATE TABLE. Copied columns and constraints are treated as if
/// they had been written out, so they get their names in the usual way. Plain indexes and comments
/// are copied once the table exists.
final class LikeClauses {
  private final Ddl.CreateTable written;
  private final DdlContext context;
  private final List<Clause> clauses = new ArrayList<>();

  private record Clause(TableDescriptor source, TableLike like) {
    boolean has(Including part) {
      return like.including().contains(part);
    }
  }

  LikeClauses(Ddl.CreateTable written, DdlContext context) {
    this.written = written;
    this.context = context;
    for (TableLike like : written.likes()) {
      TableDescriptor source = source(context.existing(like.source()), like);
      if (!like.ofParent()) {
        context.requirePrivilege("select", source);
      }
      clauses.add(new Clause(source, like));
    }
  }

  private static TableDescriptor source(Relation found, TableLike like) {
    if (found instanceof TableDescriptor table) {
      return table;
    }
    throw new SqlException(
        SqlState.WRONG_OBJECT_TYPE,
        "relation \"" + DdlContext.last(like.source()) + "\" is invalid in LIKE clause");
  }

  /// Returns the statement with its LIKE clauses expanded.
  Ddl.CreateTable expanded() {
    if (clauses.isEmpty()) {
      return written;
    }
    List<ColumnDefinition> columns = new ArrayList<>();
    List<TableConstraint> constraints = new ArrayList<>(written.constraints());
    int taken = 0;
    for (Clause clause : clauses) {
      columns.addAll(written.columns().subList(taken, clause.like().position()));
      taken = clause.like().position();
      InheritedIdentities.of(context.catalog(), clause.source())
          .visibleColumns()
          .forEach(column -> columns.add(column(column, clause)));
      addConstraints(clause, constraints);
    }
    columns.addAll(written.columns().subList(taken, written.columns().size()));
    return new Ddl.CreateTable(
        written.name(),
        written.ifNotExists(),
        written.temporary(),
        written.onCommit(),
        columns,
        constraints,
        List.of(),
        written.options());
  }

  /// A parent's column as its child gets it: without identity, and as yet without NOT NULL.
  ColumnDefinition inherited(TableDescriptor parent, ColumnDescriptor column) {
    boolean identity = column.filling().isIdentity();
    return new ColumnDefinition(
        name(column.name()),
        column.declaredType(),
        false,
        identity ? Filling.DEFAULT : column.filling(),
        null,
        null,
        identity || column.defaultSql() == null ? null : copied(Definition.of(parent, column.id())),
        List.of(),
        List.of());
  }

  private ColumnDefinition column(ColumnDescriptor column, Clause clause) {
    boolean identity = column.filling().isIdentity();
    boolean generated = column.filling().isGenerated();
    boolean filled = clause.has(identity ? Including.IDENTITY : Including.GENERATED);
    boolean hasDefault = !identity && (generated ? filled : clause.has(Including.DEFAULTS));

    return new ColumnDefinition(
        name(column.name()),
        column.declaredType(),
        identity && filled,
        (identity || generated) && filled ? column.filling() : Filling.DEFAULT,
        identity && filled ? options(column, clause.source()) : null,
        !column.rejectsNull(),
        hasDefault && column.defaultSql() != null
            ? copied(Definition.of(clause.source(), column.id()))
            : null,
        List.of(),
        List.of());
  }

  private Ddl.@Nullable SequenceOptions options(ColumnDescriptor column, TableDescriptor table) {
    TableDescriptor parent = PartitionTree.parent(context.catalog(), table);
    if (column.ownedSequenceId() == 0 && parent != null) {
      return options(parent.column(column.name()).orElseThrow(), parent);
    }
    Relation owned = context.catalog().relation(column.ownedSequenceId()).orElse(null);
    return owned instanceof SequenceDescriptor sequence
        ? new Ddl.SequenceOptions(
            column.type(),
            sequence.start(),
            sequence.increment(),
            sequence.minimum(),
            sequence.maximum(),
            sequence.cache() == 0 ? null : sequence.cache(),
            sequence.cycle(),
            null,
            false,
            null,
            false,
            false,
            null)
        : null;
  }

  /// Rewrites a definition to use column names, because the new table's columns have other ids.
  private Statement.Expression copied(Definition definition) {
    if (definition.text().contains(StoredText.OWN_ROW)) {
      throw new SqlException(
          SqlState.FEATURE_NOT_SUPPORTED, "cannot convert whole-row table reference");
    }
    if (!StoredText.isResolved(definition.text())) {
      return SqlParser.parseExpression(Definitions.byName(definition, context));
    }
    // Only the columns are looked up again, so neither the search path nor USAGE matters.
    TableDescriptor source = (TableDescriptor) definition.owner();
    String text =
        StoredText.replace(
            definition.text(),
            it ->
                StoredText.isOwnColumn(it)
                    ? Quoting.identifier(source.column(StoredText.columnId(it)).name())
                    : it);
    // The parsed tree is used to name an index.
    return new Statement.Expression(
        "(" + text + ")",
        SqlParser.parseExpression(Definitions.byName(definition, context)).node());
  }

  private void addConstraints(Clause clause, List<TableConstraint> constraints) {
    TableDescriptor source = clause.source();
    if (clause.has(Including.CONSTRAINTS)) {
      for (Definition check : Definition.of(source)) {
        if (check.kind() == Definition.Kind.CHECK) {
          CheckConstraint original = source.checks().get(check.number());
          constraints.add(
              new TableConstraint.Check(
                  name(original.name()), copied(check), original.enforced(), original.noInherit()));
        }
      }
    }
    if (!clause.has(Including.INDEXES)) {
      return;
    }
    for (IndexDescriptor index : Each.filter(indexes(source), IndexDescriptor::constraint)) {
      constraints.add(constraint(source, index));
    }
  }

  /// Returns the key or the exclusion constraint that the index backs, without its name.
  TableConstraint constraint(TableDescriptor source, IndexDescriptor index) {
    IndexMethod method = index.method();
    if (method != null && !method.withoutOverlaps()) {
      Ddl.CreateIndex like = index(source, index);
      return new TableConstraint.Exclusion(
          null,
          like.method(),
          like.elements(),
          method.operators(),
          like.include(),
          like.options(),
          like.where(),
          index.timing());
    }
    List<SqlIdentifier> keys = columnNames(source, index.columnIds());
    List<SqlIdentifier> stored = columnNames(source, index.storedColumnIds());
    Map<String, String> options = source.declarations().parameters(index).values();
    if (index.isTemporalKey()) {
      return new TableConstraint.TemporalKey(
          null, index.primaryKey(), keys, stored, options, index.timing());
    }
    return index.primaryKey() || index.id() == source.primary().id()
        ? new TableConstraint.PrimaryKey(null, keys, stored, options, index.timing())
        : new TableConstraint.Unique(
            null, keys, stored, options, index.nullsNotDistinct(), index.timing());
  }

  /// Returns the public indexes, including the primary one if the table declares a primary key.
  private static List<IndexDescriptor> indexes(TableDescriptor source) {
    return source.hasImplicitKey()
        ? source.publicIndexes()
        : source.allIndexes().stream().filter(index -> index.state().isPublic()).toList();
  }

  /// Copies the indexes and comments, which need the new table to exist.
  SchemaChange finish(long tableId, SchemaChange created) {
    SchemaChange change = created;
    for (Clause clause : clauses) {
      if (clause.has(Including.INDEXES)) {
        for (IndexDescriptor index : indexes(clause.source())) {
          if (!index.constraint()) {
            change =
                change.then(
                    IndexDefinition.create(
                        index(clause.source(), index), context.with(change.catalog())));
          }
        }
        TableDescriptor named =
            IndexColumnNames.afterLike(
                clause.source(),
                change.catalog().table(tableId).orElseThrow(),
                context.with(change.catalog()));
        change = change.then(SchemaChange.of(change.catalog().with(named)));
      }
      TableDescriptor table =
          ColumnDeclarations.like(
              change.catalog().table(tableId).orElseThrow(),
              clause.source(),
              clause.has(Including.STORAGE),
              clause.has(Including.COMPRESSION));
      table = NotNullConstraints.like(table, clause.source(), context);
      if (clause.has(Including.STATISTICS)) {
        table = StatisticsDeclarations.like(table, clause.source(), context.with(change.catalog()));
      }
      if (clause.has(Including.COMMENTS)) {
        table = withComments(table, clause, context.with(change.catalog()));
      }
      change = change.then(SchemaChange.of(change.catalog().with(table)));
    }
    return change;
  }

  Ddl.CreateIndex index(TableDescriptor source, IndexDescriptor index) {
    IndexMethod method = index.method();
    List<Statement.IndexElement> elements = new ArrayList<>();
    for (IndexColumn key : HashSharding.columns(source, index)) {
      ColumnDescriptor column = source.column(key.columnId());
      Declarations.OfKey declared = source.declarations().index(index).key(elements.size());
      String operatorClass =
          method == null || method.classes().isEmpty()
              ? declared.operatorClass()
              : method.classes().get(elements.size());
      elements.add(
          new Statement.IndexElement(
              column.hidden() ? null : name(column.name()),
              column.hidden()
                  ? copied(Definition.of(source, column.id()))
                  : SqlParser.parseExpression(
                      Quoting.identifier(column.name()) + key.collateClause()),
              operatorClass.isEmpty() ? null : name(operatorClass),
              declared.options().values(),
              key.descending(),
              key.nullsFirst()));
    }
    int where = index.conditionColumnId();
    return new Ddl.CreateIndex(
        null,
        written.name(),
        index.unique(),
        false,
        false,
        method != null ? method.name() : HashSharding.isSharded(source, index) ? "hash" : "",
        elements,
        columnNames(source, index.storedColumnIds()),
        index.nullsNotDistinct(),
        source.declarations().parameters(index).with(HashSharding.options(source, index)).values(),
        where == 0 ? null : copied(Definition.of(source, where)));
  }

  /// Copies the comments on the columns, and on the checks and indexes that were copied.
  private static TableDescriptor withComments(
      TableDescriptor table, Clause clause, DdlContext context) {
    TableDescriptor source = clause.source();
    ObjectComments comments = table.comments();
    for (ObjectComments.Comment comment : source.comments().list()) {
      ObjectComments.Target part = comment.target();
      if ((part.kind().equals("column") && table.column(part.name()).isPresent())
          || (part.kind().equals("constraint")
              && NotNullNames.column(source, part.name()).isPresent())
          || (part.kind().equals("constraint")
              && clause.has(Including.CONSTRAINTS)
              && Each.any(source.checks(), it -> it.name().equals(part.name())))) {
        comments = comments.with(part, comment.text());
      }
    }
    if (clause.has(Including.INDEXES) && !source.comments().list().isEmpty()) {
      List<IndexDescriptor> copied =
          new ArrayList<>(table.hasImplicitKey() ? table.indexes() : table.allIndexes());
      for (IndexDescriptor index : indexes(source)) {
        IndexDescriptor twin =
            copied.stream()
                .filter(it ->
                    it.constraint() == index.constraint()
                        && TableParts.areAlike(source, index, table, it, context))
                .findFirst()
                .orElse(null);
        if (twin != null) {
          copied.remove(twin);
          comments =
              comments.with(
                  ObjectComments.Target.named("index", twin.name()),
                  source
                      .comments()
                      .on(ObjectComments.Target.named("index", index.name()))
                      .orElse(null));
        }
      }
    }
    return table.withComments(comments);
  }

  private static List<SqlIdentifier> columnNames(TableDescriptor table, List<Integer> ids) {
    return ids.stream().map(id -> name(table.column(id).name())).toList();
  }

  private static SqlIdentifier name(String simple) {
    return new SqlIdentifier(simple, SqlParserPos.ZERO);
  }
}
