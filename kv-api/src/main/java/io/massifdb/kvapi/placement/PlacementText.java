package io.massifdb.kvapi.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Parses and prints constraints and lease preferences in the syntax of CONFIGURE ZONE:
///
/// - `[+region=eu, -zone=a]` constrains all replicas.
/// - `{"+region=eu,+zone=a": 2, +region=us: 1}` gives minimum numbers of replicas.
/// - `[[+zone=a], [+region=eu]]` lists lease preferences, the best first.
///
/// The parsers throw IllegalArgumentException with a message for the user.
public final class PlacementText {
  private static final int LENGTH_MAX = 2_000;
  private static final Pattern CONSTRAINT = Pattern.compile("([+-])([^=]*)=([A-Za-z0-9_.-]{1,63})");
  private static final Pattern COUNTED = Pattern.compile("\\G\\s*([^:]+):\\s*(\\d{1,3})\\s*(,|$)");
  private static final Pattern LISTED = Pattern.compile("\\G\\s*\\[([^\\[\\]]*)]\\s*(,|$)");

  private PlacementText() {}

  public static String constraints(List<Requirement> all) {
    if (all.isEmpty() || all.getFirst().replicas() == Requirement.ALL) {
      return all.isEmpty() ? "[]" : list(all.getFirst());
    }
    return all.stream()
        .map(it ->
            (it.constraints().size() > 1 ? '"' + it.text() + '"' : it.text())
                + ": "
                + it.replicas())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  public static String leasePreferences(List<Requirement> all) {
    return all.stream().map(PlacementText::list).collect(Collectors.joining(", ", "[", "]"));
  }

  private static String list(Requirement requirement) {
    return "[" + requirement.text().replace(",", ", ") + "]";
  }

  public static List<Requirement> readConstraints(String text) {
    String form = "[+region=eu, -zone=a] or {+region=eu: 2, +region=us: 1}";
    if (!text.strip().startsWith("{")) {
      String inner = inside(text, '[', ']', form);
      return inner.isEmpty() ? List.of() : List.of(requirement(inner, Requirement.ALL));
    }
    return items(
        inside(text, '{', '}', form),
        COUNTED,
        form,
        item -> {
          int replicas = Integer.parseInt(item.group(2));
          if (replicas == 0) {
            throw new IllegalArgumentException("a number of replicas must be at least 1");
          }
          return requirement(item.group(1), replicas);
        });
  }

  public static List<Requirement> readLeasePreferences(String text) {
    String form = "[[+zone=a], [+region=eu]]";
    return items(
        inside(text, '[', ']', form),
        LISTED,
        form,
        item -> requirement(item.group(1), Requirement.ALL));
  }

  private static String inside(String text, char open, char close, String form) {
    if (text.length() > LENGTH_MAX) {
      throw new IllegalArgumentException("the text is longer than " + LENGTH_MAX + " characters");
    }
    String whole = text.strip();
    if (whole.length() < 2
        || whole.charAt(0) != open
        || whole.charAt(whole.length() - 1) != close) {
      throw new IllegalArgumentException("the form is " + form);
    }
    return whole.substring(1, whole.length() - 1).strip();
  }

  private static List<Requirement> items(
      String text, Pattern item, String form, Function<Matcher, Requirement> read) {
    List<Requirement> all = new ArrayList<>();
    Matcher found = item.matcher(text);
    for (int end = 0; end < text.length(); end = found.end()) {
      if (!found.find()) {
        throw new IllegalArgumentException("the form is " + form);
      }
      all.add(read.apply(found));
    }
    return List.copyOf(all);
  }

  private static Requirement requirement(String text, int replicas) {
    List<Constraint> constraints = new ArrayList<>();
    for (String part : text.replace("\"", "").replace("'", "").split(",", -1)) {
      Matcher match = CONSTRAINT.matcher(part.strip());
      if (!match.matches()) {
        throw new IllegalArgumentException(
            "\"" + part.strip() + "\" is no constraint such as +region=eu or -zone=a");
      }
      Constraint.Tier tier =
          switch (match.group(2)) {
            case "region" -> Constraint.Tier.REGION;
            case "zone" -> Constraint.Tier.ZONE;
            default ->
                throw new IllegalArgumentException(
                    "nodes have a region and a zone, but no \"" + match.group(2) + "\"");
          };
      constraints.add(new Constraint(match.group(1).equals("+"), tier, match.group(3)));
    }
    return new Requirement(constraints, replicas);
  }
}
