package io.massifdb.expression.datatype.xml;

import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.call.EvaluationContext;
import io.massifdb.expression.call.Function;
import io.massifdb.expression.datatype.DataType;
import io.massifdb.expression.function.Arguments;
import io.massifdb.expression.function.FunctionRegistry;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.type.SqlType;
import java.util.regex.Matcher;

/// `xml`, and the functions that check a text or make it a value.
public final class XmlType implements DataType.Textual {
  public static void register(FunctionRegistry registry) {
    registry
        .strict(
            "xml_is_well_formed(text) bool",
            (a, site) ->
                XmlSyntax.fault(Arguments.text(a, 0), wantsDocuments(site.context())) == null)
        .with(Function.Flag.STABLE, Function.Flag.GATEWAY_ONLY);
    registry.strict(
        "xml_is_well_formed_document(text) bool",
        (a, _) -> XmlSyntax.fault(Arguments.text(a, 0), true) == null);
    registry.strict(
        "xml_is_well_formed_content(text) bool",
        (a, _) -> XmlSyntax.fault(Arguments.text(a, 0), false) == null);
    registry.strict("xmltext(text) xml", (a, _) -> escaped(Arguments.text(a, 0))).newerThan15();
  }

  private static String escaped(String text) {
    Headroom.require(12L * text.length());
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("\r", "&#13;");
  }

  private static boolean wantsDocuments(EvaluationContext context) {
    return "document".equalsIgnoreCase(context.setting("xmloption"));
  }

  @Override
  public Object parse(String text, SqlType type, EvaluationContext context) {
    boolean document = wantsDocuments(context);
    String fault = XmlSyntax.fault(text, document);
    if (fault != null) {
      throw new SqlException(
          new SqlState(document ? "2200M" : "2200N"),
          "invalid XML " + (document ? "document" : "content"),
          fault,
          null);
    }
    return text;
  }

  /// The declaration loses its encoding, and is left out when it then says nothing.
  @Override
  public String format(Object value, SqlType type, EvaluationContext context) {
    String text = (String) value;
    Matcher declaration = XmlSyntax.DECLARATION.matcher(text);
    if (!declaration.lookingAt()) {
      return text;
    }
    String body = text.substring(declaration.end());
    String standalone = declaration.group(2);
    if (declaration.group(1).equals("1.0") && standalone == null) {
      return body.startsWith("\n") ? body.substring(1) : body;
    }
    return "<?xml version=\"%s\"%s?>%s"
        .formatted(
            declaration.group(1),
            standalone == null ? "" : " standalone=\"" + standalone + "\"",
            body);
  }

  @Override
  public boolean isOrdered() {
    return false;
  }

  /// Parsing depends on `xmloption`.
  @Override
  public boolean hasStyledText() {
    return true;
  }
}
