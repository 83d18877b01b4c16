package io.massifdb.expression.datatype.xml;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.kvapi.admission.Work;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/// Whether a text is well-formed, by the JDK's parser and within its limits on depth and on the
/// expansion of entities. Nothing outside of the text is read.
final class XmlSyntax {
  /// The declaration; its groups are the version and the value of `standalone`.
  static final Pattern DECLARATION =
      Pattern.compile(
          "<\\?xml\\s++version\\s*+=\\s*+[\"']([^\"']*+)[\"']"
              + "(?:\\s++encoding\\s*+=\\s*+[\"'][^\"']*+[\"'])?+"
              + "(?:\\s++standalone\\s*+=\\s*+[\"'](yes|no)[\"'])?+\\s*+\\?>");

  private static final Map<String, String> LIMITS =
      Map.of(
          "jdk.xml.maxElementDepth",
          "257",
          "jdk.xml.maxGeneralEntitySizeLimit",
          "0",
          "jdk.xml.totalEntitySizeLimit",
          "50000000",
          "jdk.xml.elementAttributeLimit",
          "10000");

  private static final List<String> EXTERNAL =
      List.of(
          "http://xml.org/sax/features/external-general-entities",
          "http://xml.org/sax/features/external-parameter-entities",
          "http://apache.org/xml/features/nonvalidating/load-external-dtd");

  private XmlSyntax() {}

  /// Returns the error, or null if the text is well-formed.
  ///
  /// @param document whether it must have one root element; else any content will do
  static @Nullable String fault(String text, boolean document) {
    Matcher declaration = DECLARATION.matcher(text);
    String body = declaration.lookingAt() ? text.substring(declaration.end()) : text;
    // The blank keeps a second declaration from passing for the first.
    String asDocument = document || body.contains("<!DOCTYPE") ? fault(" " + body) : "";
    return document || asDocument == null ? asDocument : fault("<content>" + body + "</content>");
  }

  private static StringReader cancellable(String document) {
    return new StringReader(document) {
      @Override
      public int read(char[] into, int offset, int length) throws IOException {
        Work.checkpoint();
        return super.read(into, offset, length);
      }
    };
  }

  private static @Nullable String fault(String document) {
    Headroom.require(4L * document.length());
    try {
      SAXParserFactory factory = SAXParserFactory.newDefaultInstance();
      for (String feature : EXTERNAL) {
        factory.setFeature(feature, false);
      }
      javax.xml.parsers.SAXParser parser = factory.newSAXParser();
      for (Map.Entry<String, String> limit : LIMITS.entrySet()) {
        parser.setProperty(limit.getKey(), limit.getValue());
      }
      parser.parse(new InputSource(cancellable(document)), new DefaultHandler());
      return null;
    } catch (SAXException | IOException e) {
      return String.valueOf(e.getMessage());
    } catch (ParserConfigurationException e) {
      throw new AssertionError("the JDK's parser lacks a feature", e);
    }
  }
}
