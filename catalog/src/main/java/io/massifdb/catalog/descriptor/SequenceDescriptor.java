package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import io.massifdb.catalog.grant.Privilege;
import io.massifdb.expression.type.SqlType;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A sequence's definition; its state lives in a key of its own. Immutable.
///
/// @param cache values that a session takes at once; 0 when nothing was said, which means 1
/// @param ownerTableId the table whose column owns the sequence (it is dropped with it), 0 for none
/// @param ownerColumnId the owning column, 0 for none
/// @param declaredType that of AS; null for a sequence that was created before format 13
/// @param unlogged only shown
/// @param restart null if none was recorded
public record SequenceDescriptor(
    long id,
    long databaseId,
    long schemaId,
    String name,
    long start,
    long increment,
    long minimum,
    long maximum,
    long cache,
    boolean cycle,
    long ownerTableId,
    int ownerColumnId,
    long version,
    Owner owner,
    List<Privilege> privileges,
    @Nullable SqlType declaredType,
    boolean unlogged,
    ObjectComments comments,
    @Nullable SequenceRestart restart)
    implements Relation, Commented {

  public SequenceDescriptor {
    requireNonNull(name);
    requireNonNull(owner);
    privileges = List.copyOf(privileges);
    if (increment == 0) {
      throw new IllegalArgumentException("increment must not be zero: " + name);
    }
  }

  /// A sequence that has never been restarted.
  public SequenceDescriptor(
      long id,
      long databaseId,
      long schemaId,
      String name,
      long start,
      long increment,
      long minimum,
      long maximum,
      long cache,
      boolean cycle,
      long ownerTableId,
      int ownerColumnId,
      long version,
      Owner owner,
      List<Privilege> privileges,
      @Nullable SqlType declaredType,
      boolean unlogged,
      ObjectComments comments) {
    this(
        id,
        databaseId,
        schemaId,
        name,
        start,
        increment,
        minimum,
        maximum,
        cache,
        cycle,
        ownerTableId,
        ownerColumnId,
        version,
        owner,
        privileges,
        declaredType,
        unlogged,
        comments,
        null);
  }

  public SequenceDescriptor withRestart(@Nullable SequenceRestart last) {
    return edit(copy -> copy.restart = last);
  }

  public SequenceDescriptor withPrivileges(List<Privilege> newPrivileges) {
    return next(copy -> copy.privileges = newPrivileges);
  }

  /// Creates a sequence with the defaults of CREATE SEQUENCE.
  public static SequenceDescriptor ascending(
      long id, long databaseId, long schemaId, String name, Owner owner) {
    return new SequenceDescriptor(
        id,
        databaseId,
        schemaId,
        name,
        1,
        1,
        1,
        Long.MAX_VALUE,
        0,
        false,
        0,
        0,
        1,
        owner,
        List.of(),
        null,
        false,
        ObjectComments.NONE);
  }

  /// A new id restarts the sequence, because its state is stored under the id.
  public SequenceDescriptor withId(long newId) {
    return edit(copy -> copy.id = newId).withRestart(null);
  }

  public SequenceDescriptor ownedBy(long tableId, int columnId) {
    return edit(copy -> {
      copy.ownerTableId = tableId;
      copy.ownerColumnId = columnId;
    });
  }

  public SequenceDescriptor withSchema(long newSchemaId) {
    return next(copy -> copy.schemaId = newSchemaId);
  }

  public SequenceDescriptor withName(String newName) {
    return next(copy -> copy.name = newName);
  }

  public SequenceDescriptor withOwner(Owner newOwner) {
    return next(copy -> copy.owner = newOwner);
  }

  @Override
  public SequenceDescriptor withVersion(long newVersion) {
    return edit(copy -> copy.version = newVersion);
  }

  @Override
  public SequenceDescriptor withComments(ObjectComments changed) {
    return edit(copy -> copy.comments = changed);
  }

  public SequenceDescriptor withUnlogged(boolean changed) {
    return next(copy -> copy.unlogged = changed);
  }

  /// The type of AS. Where that is not stored, the limit tells it.
  public SqlType type() {
    if (declaredType != null) {
      return declaredType;
    }
    long limit = increment > 0 ? maximum : -1 - minimum;
    return limit == Integer.MAX_VALUE
        ? SqlType.INT4
        : limit == Short.MAX_VALUE ? SqlType.INT2 : SqlType.INT8;
  }

  /// Returns the next version, with the change.
  private SequenceDescriptor next(Consumer<Builder> change) {
    return edit(change.andThen(copy -> copy.version = version + 1));
  }

  private SequenceDescriptor edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    long id = id();
    long schemaId = schemaId();
    String name = name();
    long ownerTableId = ownerTableId();
    int ownerColumnId = ownerColumnId();
    long version = version();
    Owner owner = owner();
    List<Privilege> privileges = privileges();
    boolean unlogged = unlogged();
    ObjectComments comments = comments();
    @Nullable SequenceRestart restart = restart();

    SequenceDescriptor build() {
      return new SequenceDescriptor(
          id,
          databaseId,
          schemaId,
          name,
          start,
          increment,
          minimum,
          maximum,
          cache,
          cycle,
          ownerTableId,
          ownerColumnId,
          version,
          owner,
          privileges,
          declaredType,
          unlogged,
          comments,
          restart);
    }
  }
}
