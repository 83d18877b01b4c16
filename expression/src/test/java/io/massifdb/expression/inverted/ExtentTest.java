package io.massifdb.expression.inverted;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// All pairs of extents between positions at which bits and classes of lengths turn over.
class ExtentTest {
  private static final long[] POSITIONS = {
    Long.MIN_VALUE,
    Long.MIN_VALUE + 1,
    -(1L << 60),
    -17,
    -16,
    -2,
    -1,
    0,
    1,
    2,
    3,
    5,
    15,
    16,
    17,
    255,
    256,
    1L << 60,
    Long.MAX_VALUE - 1,
    Long.MAX_VALUE
  };

  @Test
  void aSearchFindsAllThatOverlapAndTheTreeNoOthers() {
    List<Extent> extents = new ArrayList<>();
    for (int low = 0; low < POSITIONS.length; low++) {
      for (int high = low; high < POSITIONS.length; high++) {
        extents.add(new Extent(POSITIONS[low], POSITIONS[high]));
      }
    }
    List<String> wrong = new ArrayList<>();
    for (Extent searched : extents) {
      TermQuery byLength = searched.overlapping(0);
      TermQuery inTree = IntervalTree.overlapping(searched);
      for (Extent stored : extents) {
        boolean overlap = stored.low() <= searched.high() && searched.low() <= stored.high();
        List<byte[]> terms = new ArrayList<>();
        IntervalTree.terms(stored, terms::add);
        boolean sameFork =
            Arrays.equals(IntervalTree.forkTerm(stored), IntervalTree.forkTerm(searched));
        if (terms.stream().anyMatch(term -> finds(inTree, term)) != overlap
            || (overlap ? !finds(byLength, stored.term(0)) : sameFork)) {
          wrong.add(searched + " and " + stored);
        }
      }
    }
    assertThat(wrong).isEmpty();
  }

  private static boolean finds(TermQuery query, byte[] term) {
    return query instanceof TermQuery.Span span
        ? Arrays.compareUnsigned(span.first(), term) <= 0
            && Arrays.compareUnsigned(term, span.last()) <= 0
        : ((TermQuery.AtLeast) query).queries().stream().anyMatch(it -> finds(it, term));
  }
}
