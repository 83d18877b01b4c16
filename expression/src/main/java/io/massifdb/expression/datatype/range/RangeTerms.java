package io.massifdb.expression.datatype.range;

import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.codec.KeyColumn;
import io.massifdb.expression.codec.KeyWriter;
import io.massifdb.expression.inverted.Extent;
import io.massifdb.expression.inverted.IntervalTree;
import io.massifdb.expression.inverted.TermQuery;
import io.massifdb.expression.inverted.TermScheme;
import io.massifdb.expression.type.SqlType;
import io.massifdb.expression.value.Numeric;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// An [Extent] for each range of a range or multirange, and the empty term for an empty one.
///
/// @param exact whether the extents are also kept in an [IntervalTree], and searched there
public record RangeTerms(boolean exact) implements TermScheme {
  private static final Set<String> OPERATORS =
      Set.of("&&", "@>", "<@", "=", "-|-", "<<", ">>", "&<", "&>");
  private static final byte[] EMPTY = {};

  /// A multirange of more ranges is searched for as one.
  private static final int RANGES_MAX = 8;

  @Override
  public void terms(Object value, SqlType type, Consumer<byte[]> terms) {
    List<Extent> extents = extents(value, type, type);
    if (extents.isEmpty()) {
      terms.accept(EMPTY);
    }
    for (Extent extent : extents) {
      terms.accept(extent.term(0));
      if (exact) {
        IntervalTree.terms(extent, terms);
      }
    }
  }

  @Override
  public TermScheme forExclusion() {
    return new RangeTerms(true);
  }

  @Override
  public void claims(Object value, SqlType type, Consumer<byte[]> terms) {
    extents(value, type, type).stream()
        .limit(RANGES_MAX)
        .map(IntervalTree::forkTerm)
        .forEach(terms);
  }

  /// Also accepts a single element, as a range of one value.
  private static List<Extent> extents(Object value, SqlType type, SqlType column) {
    RangeType ranges = RangeType.required(column);
    return RangeType.of(type) == null
        ? List.of(extent(ranges.point(value)))
        : ranges.ranges(value).stream().map(RangeTerms::extent).toList();
  }

  private static Extent extent(Range range) {
    Object lower = range.lower().value();
    Object upper = range.upper().value();
    long low = lower == null ? Long.MIN_VALUE : position(lower, range.lower().subtype());
    long high = upper == null ? Long.MAX_VALUE : position(upper, range.upper().subtype());
    boolean endsBefore = upper instanceof Long && !range.upper().inclusive() && low < high;
    return new Extent(low, endsBefore ? high - 1 : high);
  }

  /// A bound that is not a number uses the first eight bytes of its key after the tag.
  private static long position(Object bound, SqlType subtype) {
    return switch (bound) {
      case Long number -> number;
      case Double number -> Extent.position(number);
      case Numeric number -> Extent.position(number.doubleValue());
      default -> {
        byte[] key = new KeyWriter().write(bound, new KeyColumn(subtype, false, false)).toBytes();
        yield ByteBuffer.wrap(Arrays.copyOfRange(key, 1, 1 + Long.BYTES)).getLong()
            ^ Long.MIN_VALUE;
      }
    };
  }

  @Override
  public boolean supports(Operator operator) {
    return OPERATORS.contains(operator.nameWithColumnFirst());
  }

  @Override
  public TermQuery query(Operator operator, Object operand, EvaluationContext context) {
    String name = operator.nameWithColumnFirst();
    List<Extent> extents = extents(operand, operator.operand(), operator.column());
    if (extents.isEmpty()) {
      return switch (name) {
        case "@>" -> TermQuery.ALL;
        case "<@", "=" -> TermQuery.term(EMPTY);
        default -> TermQuery.NONE;
      };
    }
    Extent hull = new Extent(extents.getFirst().low(), extents.getLast().high());
    List<Extent> searched = extents.size() > RANGES_MAX ? List.of(hull) : extents;
    TermQuery overlapping = TermQuery.or(searched.stream().map(this::overlapping).toList());
    return switch (name) {
      case "@>", "=" -> overlapping(new Extent(hull.low(), hull.low()));
      case "<@" -> TermQuery.or(List.of(TermQuery.term(EMPTY), overlapping));
      case "-|-" -> overlapping(hull.widened());
      case "<<", "&<" -> overlapping(hull.andBefore());
      case ">>", "&>" -> overlapping(hull.andAfter());
      default -> overlapping;
    };
  }

  private TermQuery overlapping(Extent extent) {
    return exact ? IntervalTree.overlapping(extent) : extent.overlapping(0);
  }
}
