package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.CatalogSnapshot;
import io.massifdb.catalog.descriptor.Descriptor;
import io.massifdb.catalog.descriptor.GeneratedNames;
import io.massifdb.catalog.descriptor.IndexDescriptor;
import io.massifdb.catalog.descriptor.ObjectComments;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.catalog.descriptor.TableProperties;
import io.massifdb.catalog.descriptor.TableReplication;
import io.massifdb.expression.collect.Each;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Names a table that is restored under another name, and its partitions, indexes and sequences
/// after it. A table that comes back from the history keeps its name, but its indexes and sequences
/// give way to objects that have taken theirs.
final class NewNames {
  private static final int LABEL_LENGTH_MAX = 12;

  private final Selection selection;
  private final List<String> remarks;
  private final @Nullable String newName;

  NewNames(Selection selection, List<String> remarks) {
    this.selection = selection;
    this.remarks = remarks;
    this.newName = selection.request().table();
  }

  /// @param added the descriptor with its new ids
  /// @param catalog the catalog to which it will be added
  Descriptor applyTo(Descriptor added, Descriptor old, CatalogSnapshot catalog) {
    RestoreRequest request = selection.request();
    if (!request.isOfTables()
        || (newName == null && !request.fromHistory())
        || !(added instanceof Relation relation)) {
      return added;
    }
    Set<String> own = new HashSet<>();
    Predicate<String> isTaken =
        name -> own.contains(name) || catalog.holderOfName(relation.schemaId(), name).isPresent();
    boolean isTarget = request.targets().ids().contains(old.id());
    String name = isTarget ? Objects.requireNonNullElse(newName, old.name()) : old.name();
    if (relation instanceof SequenceDescriptor sequence) {
      return sequence.withName(isTarget ? name : ofPart(name, isTaken));
    }
    if (!(relation instanceof TableDescriptor table)) {
      return added;
    }
    TableDescriptor renamed =
        table.withName(isTarget || newName == null ? name : ofPart(name, isTaken));
    own.add(renamed.name());
    for (IndexDescriptor index : table.allIndexes()) {
      if (!table.hasImplicitKey() || index.id() != table.primary().id()) {
        String chosen =
            ofPart(
                index.name(),
                isTaken.or(it -> !it.equals(index.name()) && table.index(it).isPresent()));
        own.add(chosen);
        renamed = withIndexName(renamed, index, chosen);
      }
    }
    return renamed;
  }

  /// `orders_pkey` of `orders` becomes `orders_old_pkey`, and `by_day` becomes `orders_old_by_day`.
  private String ofPart(String name, Predicate<String> isTaken) {
    if (newName == null && !isTaken.test(name)) {
      return name;
    }
    if (newName == null) {
      String chosen = GeneratedNames.choose(name, List.of(), "restored", isTaken);
      remarks.add(
          "\"%s\" is restored as \"%s\": another relation has its name".formatted(name, chosen));
      return chosen;
    }
    String prefix =
        selection
                .source()
                .relation(selection.request().targets().ids().getFirst())
                .orElseThrow()
                .name()
            + "_";
    String rest = name.startsWith(prefix) ? name.substring(prefix.length()) : name;
    int split = rest.lastIndexOf('_');
    String label = rest.substring(split + 1);
    // A label is never shortened, so a long one must go into the middle.
    return label.length() > LABEL_LENGTH_MAX
        ? GeneratedNames.choose(newName, List.of(rest), "old", isTaken)
        : GeneratedNames.choose(
            newName, split < 0 ? List.of() : List.of(rest.substring(0, split)), label, isTaken);
  }

  /// Comments and the replica identity refer to an index by its name.
  private static TableDescriptor withIndexName(
      TableDescriptor table, IndexDescriptor index, String name) {
    if (name.equals(index.name())) {
      return table;
    }
    ObjectComments comments = table.properties().comments().renamed("index", index.name(), name);
    TableProperties properties =
        table
            .properties()
            .withComments(
                index.constraint() ? comments.renamed("constraint", index.name(), name) : comments);
    TableReplication replication = properties.replication();
    if (replication.indexName().equals(index.name())) {
      properties =
          properties.withReplication(replication.withIdentity(replication.identity(), name));
    }
    UnaryOperator<IndexDescriptor> rename = it -> it.id() == index.id() ? it.withName(name) : it;
    return table
        .withPrimary(rename.apply(table.primary()))
        .withIndexes(Each.map(table.indexes(), rename))
        .withProperties(properties);
  }
}
