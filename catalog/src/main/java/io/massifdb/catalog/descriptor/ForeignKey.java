package io.massifdb.catalog.descriptor;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/// A FOREIGN KEY constraint.
///
/// @param oid its pg_constraint oid
/// @param referencedColumnIds columns of a primary or unique key, in the order of `columnIds`
/// @param matchFull MATCH FULL: either all columns are NULL or none is
/// @param timing whether it can wait for COMMIT
/// @param validated false for NOT VALID: rows that were there before may violate it
/// @param setOnDelete the columns of ON DELETE SET NULL or SET DEFAULT; empty for all
/// @param enforced false for NOT ENFORCED: writers ignore it, so it is not validated either
/// @param period whether the last column is a PERIOD, which the referenced rows must cover together
public record ForeignKey(
    long oid,
    String name,
    List<Integer> columnIds,
    long referencedTableId,
    List<Integer> referencedColumnIds,
    Action onDelete,
    Action onUpdate,
    boolean matchFull,
    Timing timing,
    boolean validated,
    List<Integer> setOnDelete,
    boolean enforced,
    boolean period) {

  /// An enforced key without a period.
  public ForeignKey(
      long oid,
      String name,
      List<Integer> columnIds,
      long referencedTableId,
      List<Integer> referencedColumnIds,
      Action onDelete,
      Action onUpdate,
      boolean matchFull,
      Timing timing,
      boolean validated,
      List<Integer> setOnDelete) {
    this(
        oid,
        name,
        columnIds,
        referencedTableId,
        referencedColumnIds,
        onDelete,
        onUpdate,
        matchFull,
        timing,
        validated,
        setOnDelete,
        true,
        false);
  }

  public ForeignKey {
    requireNonNull(name);
    requireNonNull(onDelete);
    requireNonNull(onUpdate);
    requireNonNull(timing);
    setOnDelete = List.copyOf(setOnDelete);
    columnIds = List.copyOf(columnIds);
    referencedColumnIds = List.copyOf(referencedColumnIds);
    validated &= enforced;
  }

  public ForeignKey withOid(long newOid) {
    return edit(copy -> copy.oid = newOid);
  }

  public ForeignKey withReferencedTable(long tableId) {
    return edit(copy -> copy.referencedTableId = tableId);
  }

  public ForeignKey withName(String newName) {
    return edit(copy -> copy.name = newName);
  }

  public ForeignKey withTiming(Timing newTiming) {
    return edit(copy -> copy.timing = newTiming);
  }

  public ForeignKey withValidated(boolean newValidated) {
    return edit(copy -> copy.validated = newValidated);
  }

  public ForeignKey withEnforced(boolean newEnforced) {
    return edit(copy -> copy.enforced = newEnforced);
  }

  /// Maps the ids of the referencing and the referenced columns.
  public ForeignKey withColumns(IntUnaryOperator own, IntUnaryOperator referenced) {
    return edit(copy -> {
      copy.columnIds = columnIds.stream().map(own::applyAsInt).toList();
      copy.referencedColumnIds = referencedColumnIds.stream().map(referenced::applyAsInt).toList();
      copy.setOnDelete = setOnDelete.stream().map(own::applyAsInt).toList();
    });
  }

  public enum Action {
    NO_ACTION,
    RESTRICT,
    CASCADE,
    SET_NULL,
    SET_DEFAULT
  }

  public enum Timing {
    NOT_DEFERRABLE,
    INITIALLY_IMMEDIATE,
    INITIALLY_DEFERRED;

    public boolean isDeferrable() {
      return this != NOT_DEFERRABLE;
    }
  }

  private ForeignKey edit(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return copy.build();
  }

  private final class Builder {
    long oid = oid();
    String name = name();
    List<Integer> columnIds = columnIds();
    long referencedTableId = referencedTableId();
    List<Integer> referencedColumnIds = referencedColumnIds();
    Timing timing = timing();
    boolean validated = validated();
    boolean enforced = enforced();
    List<Integer> setOnDelete = setOnDelete();

    ForeignKey build() {
      return new ForeignKey(
          oid,
          name,
          columnIds,
          referencedTableId,
          referencedColumnIds,
          onDelete,
          onUpdate,
          matchFull,
          timing,
          validated,
          setOnDelete,
          enforced,
          period);
    }
  }

  /// The unique index of the referenced table in which the key looks up its rows.
  public Optional<IndexDescriptor> indexIn(TableDescriptor parent) {
    return parent.allIndexes().stream().filter(this::canUse).findFirst();
  }

  /// Whether this index of the referenced table keeps the referenced values unique.
  public boolean canUse(IndexDescriptor index) {
    return matches(index)
        && (period ? !index.isDeferrableKey() : index.unique())
        && index.predicateSql() == null;
  }

  /// Whether the index has the referenced columns, and their period if they have one.
  public boolean matches(IndexDescriptor index) {
    List<Integer> keys = index.columnIds();
    return keys.size() == referencedColumnIds.size()
        && keys.containsAll(referencedColumnIds)
        && (period
            ? index.isTemporalKey() && keys.getLast().equals(referencedColumnIds.getLast())
            : !index.excludes());
  }
}
