package io.massifdb.importer.compare;

import io.massifdb.shell.input.SqlToken;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Tells whether two texts from the catalog define the same thing.
///
/// As in PostgreSQL, loading a dump changes three spellings, and a standby is built from a dump. So
/// both texts get these changes, none of which alters a meaning, before they are compared.
final class DefinitionText {
  /// The types that give a result column another name than their last word.
  private static final Map<String, String> COLUMN_NAMES =
      Map.ofEntries(
          Map.entry("smallint", "int2"),
          Map.entry("integer", "int4"),
          Map.entry("bigint", "int8"),
          Map.entry("real", "float4"),
          Map.entry("double precision", "float8"),
          Map.entry("boolean", "bool"),
          Map.entry("character", "bpchar"),
          Map.entry("character varying", "varchar"),
          Map.entry("bit varying", "varbit"),
          Map.entry("time without time zone", "time"),
          Map.entry("time with time zone", "timetz"),
          Map.entry("timestamp without time zone", "timestamp"),
          Map.entry("timestamp with time zone", "timestamptz"));

  private static final Set<String> QUERY_WORDS = Set.of("SELECT", "WITH", "VALUES");
  private static final Node COLON = Node.of(":");
  private static final Node COMMA = Node.of(",");
  private static final Node ARRAY = Node.of("ARRAY");
  private static final Node AND = Node.of("AND");
  private static final Node OR = Node.of("OR");
  private static final Node NO_BOUNDS = Node.of("[");

  /// A token, or an opening bracket with all that it encloses.
  private record Node(String text, List<Node> inner) {
    static Node of(String text) {
      return new Node(text, List.of());
    }

    boolean is(String token) {
      return text.equals(token);
    }

    boolean isName() {
      return new SqlToken(text, 0).isName();
    }

    String name() {
      return new SqlToken(text, 0).value();
    }
  }

  private DefinitionText() {}

  static boolean areEquivalent(String first, String second) {
    return read(SqlToken.all(first).iterator()).equals(read(SqlToken.all(second).iterator()));
  }

  /// Reads up to the closing bracket or the end.
  private static List<Node> read(Iterator<SqlToken> tokens) {
    List<Node> nodes = new ArrayList<>();
    while (tokens.hasNext()) {
      String text = tokens.next().text();
      if (text.equals(")") || text.equals("]")) {
        break;
      }
      nodes.add(
          text.equals("(") || text.equals("[") ? new Node(text, read(tokens)) : Node.of(text));
      castElements(nodes);
      dropImpliedName(nodes);
    }
    flatten(nodes, AND, OR);
    flatten(nodes, OR, AND);
    return nodes;
  }

  /// Turns `(a AND b) AND c` into `a AND b AND c`.
  private static void flatten(List<Node> nodes, Node connective, Node other) {
    if (nodes.size() > 1 && nodes.getFirst().is("(") && nodes.get(1).equals(connective)) {
      List<Node> left = nodes.getFirst().inner();
      if (left.contains(connective)
          && !left.contains(other)
          && !QUERY_WORDS.contains(left.getFirst().text())) {
        nodes.removeFirst();
        nodes.addAll(0, left);
      }
    }
  }

  /// Turns `(ARRAY[a, b])::t[]` at the end into `ARRAY[(a)::t, (b)::t]`.
  private static void castElements(List<Node> nodes) {
    int end = nodes.size() - 1;
    int cast = nodes.get(end).equals(NO_BOUNDS) ? castBefore(nodes, end) : -1;
    List<Node> operand = cast > 0 ? nodes.get(cast - 1).inner() : List.of();
    if (operand.size() != 2 || !nodes.get(cast - 1).is("(") || !operand.getFirst().equals(ARRAY)) {
      return;
    }
    List<Node> elements = new ArrayList<>();
    List<Node> given = operand.getLast().inner();
    for (int from = 0, at = 0; at <= given.size(); at++) {
      if (at == given.size() || given.get(at).equals(COMMA)) {
        elements.add(new Node("(", given.subList(from, at)));
        elements.addAll(nodes.subList(cast, end));
        elements.add(COMMA);
        from = at + 1;
      }
    }
    elements.removeLast();
    nodes.subList(cast - 1, nodes.size()).clear();
    nodes.addAll(List.of(ARRAY, new Node("[", elements)));
  }

  /// Turns `'x'::text AS text` at the end into `'x'::text`.
  private static void dropImpliedName(List<Node> nodes) {
    int as = nodes.size() - 2;
    int cast = as > 0 && nodes.get(as).is("AS") ? castBefore(nodes, as) : -1;
    if (cast < 0) {
      return;
    }
    List<String> words =
        nodes.subList(cast, as).stream().filter(Node::isName).map(Node::name).toList();
    if (!words.isEmpty()
        && COLUMN_NAMES
            .getOrDefault(String.join(" ", words), words.getLast())
            .equals(nodes.getLast().name())) {
      nodes.subList(as, nodes.size()).clear();
    }
  }

  /// Returns the index of the `::` of a type that ends just before `end`, or -1.
  private static int castBefore(List<Node> nodes, int end) {
    for (int at = end - 1; at > 0; at--) {
      Node node = nodes.get(at);
      if (node.equals(COLON)) {
        return nodes.get(at - 1).equals(COLON) ? at - 1 : -1;
      }
      if (!node.isName() && !node.is(".") && !node.is("(") && !node.equals(NO_BOUNDS)) {
        break;
      }
    }
    return -1;
  }
}
