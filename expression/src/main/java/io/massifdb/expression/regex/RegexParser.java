package io.massifdb.expression.regex;

import io.massifdb.expression.collect.Each;
import io.massifdb.expression.regex.RegexNode.Alternatives;
import io.massifdb.expression.regex.RegexNode.BackReference;
import io.massifdb.expression.regex.RegexNode.Group;
import io.massifdb.expression.regex.RegexNode.Leaf;
import io.massifdb.expression.regex.RegexNode.Preference;
import io.massifdb.expression.regex.RegexNode.Repetition;
import io.massifdb.expression.regex.RegexNode.Sequence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/// Reads the structure of a translated expression, for [PreferredMatch].
final class RegexParser {
  private static final Pattern BOUNDS = Pattern.compile("[*+?]|\\{(\\d+)(,(\\d*))?}");
  private static final Pattern LOOK_AROUND = Pattern.compile("\\(\\?<?[=!]");
  private static final Pattern ASSERTION = Pattern.compile("[(^$]|\\\\[bBAz]");
  private static final Pattern BACK_REFERENCE = Pattern.compile("\\\\([1-9]\\d?)");
  private static final Pattern ESCAPE =
      Pattern.compile(
          "\\\\(?:[pPx]\\{[^}]*}|x..|u....|0[0-7]{1,3}|c.|Q.*?\\\\E|.)", Pattern.DOTALL);

  private final String source;
  private final int flags;
  private final Map<Integer, RegexNode> closedGroups = new HashMap<>();
  private int at;
  private int leaves;
  private int groups;
  private boolean choices;

  private RegexParser(Pattern pattern) {
    this.source = pattern.pattern();
    this.flags = pattern.flags();
  }

  /// Returns null if the JDK's first match is PostgreSQL's too, which holds without alternatives,
  /// repeated groups, reluctant quantifiers and back references. Also returns null for syntax that
  /// only the JDK has.
  static @Nullable RegexNode parse(Pattern pattern) {
    if ((pattern.flags() & Pattern.LITERAL) != 0) {
      return null;
    }
    try {
      RegexParser parser = new RegexParser(pattern);
      RegexNode whole = parser.alternatives();
      return parser.choices ? whole : null;
    } catch (PatternSyntaxException _) {
      return null;
    }
  }

  private RegexNode alternatives() {
    List<RegexNode> branches = new ArrayList<>(List.of(sequence()));
    while (accept("|")) {
      branches.add(sequence());
    }
    choices |= branches.size() > 1;
    return branches.size() == 1 ? branches.getFirst() : new Alternatives(branches);
  }

  /// Neighbours without groups whose preferences agree become one part, which takes its longest or
  /// shortest match as a whole.
  private RegexNode sequence() {
    List<RegexNode> parts = new ArrayList<>();
    List<RegexNode> run = new ArrayList<>();
    Preference ofRun = Preference.NONE;
    while (at < source.length() && source.charAt(at) != '|' && source.charAt(at) != ')') {
      RegexNode part = quantified();
      if (part.captures() || part.mixesPreferences() || ofRun.clashesWith(part.preference())) {
        if (!run.isEmpty()) {
          parts.add(new Sequence(List.copyOf(run)));
        }
        parts.add(part);
        run.clear();
        ofRun = Preference.NONE;
      } else {
        run.add(part);
        ofRun = ofRun.or(part.preference());
      }
    }
    if (!run.isEmpty()) {
      parts.add(new Sequence(run));
    }
    return parts.size() == 1 ? parts.getFirst() : new Sequence(parts);
  }

  private RegexNode quantified() {
    RegexNode atom = atom();
    Matcher bounds = match(BOUNDS);
    if (bounds == null) {
      return atom;
    }
    at = bounds.end();
    boolean reluctant = accept("?");
    choices |= reluctant || !(atom instanceof Leaf);
    Preference own = reluctant ? Preference.SHORTEST : Preference.LONGEST;
    return switch (bounds.group()) {
      case "*" -> new Repetition(atom, 0, Repetition.UNBOUNDED, own);
      case "+" -> new Repetition(atom, 1, Repetition.UNBOUNDED, own);
      case "?" -> new Repetition(atom, 0, 1, own);
      default -> {
        int least = Integer.parseInt(bounds.group(1));
        String most = bounds.group(3);
        if (most == null) {
          yield least == 0
              ? new Sequence(List.of())
              : new Repetition(atom, least, least, Preference.NONE);
        }
        yield new Repetition(
            atom, least, most.isEmpty() ? Repetition.UNBOUNDED : Integer.parseInt(most), own);
      }
    };
  }

  private RegexNode atom() {
    Matcher reference = match(BACK_REFERENCE);
    if (reference != null) {
      return backReference(reference);
    }
    if (source.charAt(at) != '(' || match(LOOK_AROUND) != null) {
      return leaf();
    }
    boolean plain = accept("(?:");
    at += plain ? 0 : 1;
    int number = plain ? 0 : ++groups;
    RegexNode body = alternatives();
    at++;
    if (plain) {
      return body;
    }
    closedGroups.put(number, body);
    return new Group(number, body);
  }

  private RegexNode backReference(Matcher reference) {
    int group = Integer.parseInt(reference.group(1));
    RegexNode body = closedGroups.get(group);
    if (body == null) {
      throw new PatternSyntaxException("no such group", source, at);
    }
    at = reference.end();
    choices = true;
    return new BackReference(group, withoutAssertions(body));
  }

  /// The assertions of a group hold where it matched, and need not hold at a reference to it.
  private static RegexNode withoutAssertions(RegexNode node) {
    List<RegexNode> children = Each.map(node.children(), RegexParser::withoutAssertions);
    return switch (node) {
      case Leaf leaf -> leaf.assertion() ? new Sequence(List.of()) : leaf;
      case Sequence _, Group _ -> new Sequence(children);
      case Alternatives _ -> new Alternatives(children);
      case Repetition it -> new Repetition(children.getFirst(), it.least(), it.most(), it.own());
      case BackReference _ -> node;
    };
  }

  private RegexNode leaf() {
    int start = at;
    boolean assertion = match(ASSERTION) != null;
    skipLeaf(false);
    return new Leaf(leaves++, Pattern.compile(source.substring(start, at), flags), assertion);
  }

  /// Skips a character, an escape, or all up to the end of a bracket or a parenthesis.
  private void skipLeaf(boolean inBrackets) {
    Matcher escape = match(ESCAPE);
    int first = source.codePointAt(at);
    at = escape != null ? escape.end() : at + Character.charCount(first);
    if (first == '[' || (first == '(' && !inBrackets)) {
      while (at < source.length() && !accept(first == '[' ? "]" : ")")) {
        skipLeaf(first == '[');
      }
    }
  }

  private @Nullable Matcher match(Pattern pattern) {
    Matcher matcher = pattern.matcher(source).region(at, source.length());
    return matcher.lookingAt() ? matcher : null;
  }

  private boolean accept(String symbol) {
    boolean here = source.startsWith(symbol, at);
    at += here ? symbol.length() : 0;
    return here;
  }
}
