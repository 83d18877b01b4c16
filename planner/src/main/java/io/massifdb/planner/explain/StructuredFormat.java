package io.massifdb.planner.explain;

import io.massifdb.expression.json.JsonText;
import java.util.List;
import java.util.Map;

/// The formats of EXPLAIN besides text, laid out as PostgreSQL does.
public enum StructuredFormat {
  JSON,
  YAML,
  XML;

  private static final String STEP = "  ";

  /// Prints the result of one statement.
  public String print(Field.Group query) {
    StringBuilder out = new StringBuilder();
    switch (this) {
      case JSON -> json(new Field.Groups("Query", List.of(query)), "", out);
      case YAML -> yamlGroup(query, STEP, out.append("- "));
      case XML -> {
        out.append("<explain xmlns=\"http://www.postgresql.org/2009/explain\">\n");
        xml("Query", query, STEP, out);
        out.append("</explain>");
      }
    }
    return out.toString();
  }

  private static void json(Field field, String indent, StringBuilder out) {
    String inner = indent + STEP;
    switch (field) {
      case Field.Text(String value) -> JsonText.quote(out, value);
      case Field.Literal(String value) -> out.append(value);
      case Field.Values(List<Field> items) -> {
        out.append('[');
        for (int i = 0; i < items.size(); i++) {
          json(items.get(i), inner, out.append(i == 0 ? "" : ", "));
        }
        out.append(']');
      }
      case Field.Groups(_, List<Field.Group> items) -> {
        out.append('[');
        for (int i = 0; i < items.size(); i++) {
          json(items.get(i), inner, out.append(i == 0 ? "\n" : ",\n").append(inner));
        }
        out.append('\n').append(indent).append(']');
      }
      case Field.Group group -> {
        String separator = "{\n";
        for (Map.Entry<String, Field> member : group.members().entrySet()) {
          JsonText.quote(out.append(separator).append(inner), member.getKey());
          json(member.getValue(), inner, out.append(": "));
          separator = ",\n";
        }
        out.append('\n').append(indent).append('}');
      }
    }
  }

  /// Continues the current line with the first member.
  private static void yamlGroup(Field.Group group, String indent, StringBuilder out) {
    String separator = "";
    for (Map.Entry<String, Field> member : group.members().entrySet()) {
      yaml(
          member.getValue(),
          indent + STEP,
          out.append(separator).append(member.getKey()).append(": "));
      separator = "\n" + indent;
    }
  }

  private static void yaml(Field field, String indent, StringBuilder out) {
    switch (field) {
      case Field.Text _, Field.Literal _ -> json(field, indent, out);
      case Field.Values(List<Field> items) ->
          items.forEach(it -> json(it, indent, out.append('\n').append(indent).append("- ")));
      case Field.Groups(_, List<Field.Group> items) ->
          items.forEach(
              it -> yamlGroup(it, indent + STEP, out.append('\n').append(indent).append("- ")));
      case Field.Group group -> yamlGroup(group, indent, out.append('\n').append(indent));
    }
  }

  private static void xml(String name, Field field, String indent, StringBuilder out) {
    String tag = name.replace(' ', '-');
    String inner = indent + STEP;
    boolean nested = !(field instanceof Field.Text || field instanceof Field.Literal);
    out.append(indent).append('<').append(tag).append(nested ? ">\n" : ">");
    switch (field) {
      case Field.Text(String value) -> out.append(escaped(value));
      case Field.Literal(String value) -> out.append(value);
      case Field.Values(List<Field> items) -> items.forEach(it -> xml("Item", it, inner, out));
      case Field.Groups(String itemName, List<Field.Group> items) ->
          items.forEach(it -> xml(itemName, it, inner, out));
      case Field.Group group -> group.members().forEach((key, it) -> xml(key, it, inner, out));
    }
    out.append(nested ? indent : "").append("</").append(tag).append(">\n");
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\r", "&#x0d;");
  }
}
