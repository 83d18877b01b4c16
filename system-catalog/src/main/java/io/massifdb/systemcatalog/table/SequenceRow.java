package io.massifdb.systemcatalog.table;

import io.massifdb.catalog.descriptor.SequenceDescriptor;
import io.massifdb.catalog.descriptor.SequencePosition;
import io.massifdb.sqlfrontend.algebra.SystemRelation;
import io.massifdb.systemcatalog.state.SystemContext;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A sequence as the table of one row that `SELECT ... FROM sequence` sees.
public record SequenceRow(SequenceDescriptor sequence, String schema) implements SystemTable {

  public static Optional<SequenceRow> find(SystemContext context, String schema, String name) {
    return context
        .catalog()
        .relation(context.databaseId(), schema, name)
        .flatMap(found ->
            found instanceof SequenceDescriptor sequence
                ? Optional.of(new SequenceRow(sequence, schema))
                : Optional.empty());
  }

  @Override
  public SystemRelation relation() {
    return SystemRelation.of(sequence, schema);
  }

  @Override
  public List<List<@Nullable Object>> rows(SystemContext context) {
    SequencePosition position = context.state().sequencePosition(sequence);
    return List.of(Arrays.asList(position.value(), 0L, position.called()));
  }
}
