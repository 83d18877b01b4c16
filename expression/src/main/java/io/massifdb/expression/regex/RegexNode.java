package io.massifdb.expression.regex;

import io.massifdb.expression.collect.Each;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A part of a regular expression, with the preferences of section 9.7.3.5 of PostgreSQL's manual.
sealed interface RegexNode {
  /// Which of several possible matches a part takes.
  enum Preference {
    NONE,
    LONGEST,
    SHORTEST;

    Preference or(Preference other) {
      return this == NONE ? other : this;
    }

    boolean clashesWith(Preference other) {
      return this != NONE && other != NONE && this != other;
    }
  }

  /// A character or an assertion, which the JDK's engine matches.
  ///
  /// @param number counts the leaves of the expression from 0
  record Leaf(int number, Pattern pattern, boolean assertion) implements RegexNode {}

  record Sequence(List<RegexNode> parts) implements RegexNode {}

  record Alternatives(List<RegexNode> branches) implements RegexNode {}

  /// @param own the preference of the quantifier alone
  record Repetition(RegexNode body, int least, int most, Preference own) implements RegexNode {
    static final int UNBOUNDED = Integer.MAX_VALUE;

    /// Returns what may follow or precede the given number of rounds.
    Repetition without(int rounds) {
      return new Repetition(
          body, Math.max(0, least - rounds), most == UNBOUNDED ? most : most - rounds, own);
    }
  }

  record Group(int number, RegexNode body) implements RegexNode {}

  /// @param shape the body of the group, which matches at least all that the reference can
  record BackReference(int group, RegexNode shape) implements RegexNode {}

  default List<RegexNode> children() {
    return switch (this) {
      case Leaf _, BackReference _ -> List.of();
      case Sequence sequence -> sequence.parts();
      case Alternatives alternatives -> alternatives.branches();
      case Repetition repetition -> List.of(repetition.body());
      case Group group -> List.of(group.body());
    };
  }

  default Preference preference() {
    Preference found = ownPreference();
    for (RegexNode child : children()) {
      found = found == Preference.NONE ? child.preference() : found;
    }
    return found;
  }

  private Preference ownPreference() {
    return switch (this) {
      case Alternatives _ -> Preference.LONGEST;
      case Repetition repetition -> repetition.own();
      case Leaf _, BackReference _, Sequence _, Group _ -> Preference.NONE;
    };
  }

  /// Whether it matters how a match of this part divides among its own parts.
  default boolean captures() {
    return contains(it -> it instanceof Group || it instanceof BackReference);
  }

  default boolean refersBack() {
    return contains(BackReference.class::isInstance);
  }

  default boolean mixesPreferences() {
    Preference first = preference();
    return contains(it -> it.ownPreference().clashesWith(first));
  }

  private boolean contains(Predicate<RegexNode> test) {
    return test.test(this) || Each.any(children(), child -> child.contains(test));
  }
}
