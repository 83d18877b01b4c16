package io.massifdb.sqltests.input;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Large texts in the shapes that input functions accept, or begin to accept.
final class LargeValues {
  /// A beginning, a part that is repeated with a counter in place of `#`, and an end.
  private static final List<String> SHAPES =
      List.of(
          "~a~b",
          "~a#é b ~",
          "~9~",
          "1~0~",
          "0.~1~",
          "~ ~1",
          "1~ ~x",
          "~1 ~",
          "~1-~",
          "~1:~1",
          "~1 day ~",
          "P~1~D",
          "1:1:1.~1~",
          "~a#.~a",
          "~a#|~a",
          "~a# & ~a",
          "a:~1,~1",
          "~k#=>v,~k=>v",
          "a=>\"~\\a~\"",
          "[~#,~1]",
          "[~1e9999,~1]",
          "{~\"k#\":1,~\"k\":1}",
          "\"~a~\"",
          "{~#,~1}",
          "{~[#0,#1],~empty}",
          "[0,~9~]",
          "(~(#,1),~(0,0))",
          "$~.a~",
          "<a>~<b c=\"#\"/>~</a>",
          "\\x~ab~",
          "~(~",
          "~%s~");

  private LargeValues() {}

  /// Returns the texts by their shapes.
  static Map<String, String> texts(int length) {
    Map<String, String> texts = new LinkedHashMap<>();
    for (String shape : SHAPES) {
      String[] parts = shape.split("~", -1);
      StringBuilder text = new StringBuilder(parts[0]);
      if (!parts[1].contains("#")) {
        text.repeat(parts[1], length / parts[1].length() + 1);
      }
      for (int i = 1; text.length() < length; i++) {
        text.append(parts[1].replace("#", Integer.toString(i)));
      }
      texts.put(shape, text.append(parts[2]).toString());
    }
    return texts;
  }
}
