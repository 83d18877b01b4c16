package io.massifdb.backup.restore.catalog;

import io.massifdb.catalog.Definition;
import io.massifdb.catalog.descriptor.ColumnDescriptor;
import io.massifdb.catalog.descriptor.Relation;
import io.massifdb.catalog.descriptor.TableDescriptor;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.collect.Each;
import io.massifdb.expression.type.EnumType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// Rows hold an enum's labels by position, but definitions and missing values spell them out. If a
/// label was renamed since, a restored text would fail or mean another label.
final class RenamedLabels {
  /// Constants and arrays double or escape these characters.
  private static final String QUOTES = "['\"\\\\]+";

  private RenamedLabels() {}

  /// @throws SqlException 42710 if a restored relation may spell a label that was renamed
  static void requireUnused(EnumType before, EnumType now, Selection selection, IdMap ids) {
    for (EnumType.Label label : Each.filter(before.labels(), it -> !now.labels().contains(it))) {
      Pattern word = word(label.name());
      for (Relation relation : selection.chosen().relations()) {
        if (!ids.exists(relation.id()) && Each.any(texts(relation), word.asPredicate())) {
          throw new SqlException(
              SqlState.DUPLICATE_OBJECT,
              "label \"%s\" of type %s was renamed since, and the definition of %s mentions it"
                  .formatted(
                      label.name(), now.name(), Selection.describe(relation, selection.source())),
              null,
              "Give the label its former name until the table is back, or restore into another"
                  + " database WITH into_db.");
        }
      }
    }
  }

  private static Pattern word(String label) {
    List<String> parts = Each.map(List.of(label.split(QUOTES, -1)), Pattern::quote);
    return Pattern.compile("(?<!\\w)" + String.join(QUOTES, parts) + "(?!\\w)");
  }

  private static List<String> texts(Relation relation) {
    // A label can differ only in a restore from the history, whose policies have today's labels.
    List<String> texts =
        new ArrayList<>(
            Each.map(
                Each.filter(Definition.of(relation), it -> !it.isOfPolicy()), Definition::text));
    if (relation instanceof TableDescriptor table) {
      table.columns().stream()
          .map(ColumnDescriptor::missing)
          .filter(Objects::nonNull)
          .forEach(texts::add);
    }
    return texts;
  }
}
