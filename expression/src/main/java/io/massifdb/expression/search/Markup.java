package io.massifdb.expression.search;

import java.util.function.IntPredicate;

/// Recognizes tags, entities and file names. Each method gives the end of what it finds, or -1.

final class Markup {
  private Markup() {}

  /// `start` is at the ampersand.
  static int entity(Characters text, int start) {
    int from = start + 1;
    int end;
    if (text.is(from, "#")) {
      boolean hex = text.is(from + 1, "xX");
      from += hex ? 2 : 1;
      end = text.skip(from, i -> text.isDigit(i) || (hex && text.is(i, "abcdefABCDEF")));
    } else {
      end = name(text, from);
    }
    return end > from && text.is(end, ";") ? end + 1 : -1;
  }

  private static int name(Characters text, int from) {
    return text.isAsciiLetter(from) || text.is(from, ":_")
        ? text.skip(from, i -> text.isAlphanumeric(i) || text.is(i, ":_.-"))
        : from;
  }

  /// `start` is at the angle bracket.
  static int tag(Characters text, int start) {
    if (text.startsWith(start, "<!--")) {
      int end = text.skip(start + 4, i -> !text.startsWith(i, "-->"));
      return text.at(end) == 0 ? -1 : end + 3;
    }
    if (text.startsWith(start, "<?x") || (text.is(start + 1, "!") && text.is(start + 2, "dD"))) {
      return attributes(text, start + 3);
    }
    int from = text.is(start + 1, "/") && text.isAsciiLetter(start + 2) ? start + 2 : start + 1;
    int end = name(text, from);
    if (end > from && text.startsWith(end, "/>")) {
      return end + 2;
    }
    return end > from && (text.is(end, ">") || text.isSpace(end)) ? attributes(text, end) : -1;
  }

  private static int attributes(Characters text, int from) {
    int quote = 0;
    for (int at = from; text.at(at) != 0; at++) {
      if (quote != 0) {
        quote = text.at(at) == quote ? 0 : quote;
        at += text.is(at, "\\") ? 1 : 0;
      } else if (text.is(at, "'\"")) {
        quote = text.at(at);
      } else if (text.is(at, ">")) {
        return at + 1;
      } else if (!text.isAsciiAlphanumeric(at)
          && !text.isSpace(at)
          && !text.is(at, "=-_#/:.&?%~")) {
        return -1;
      }
    }
    return -1;
  }

  /// From a slash, a dot or a tilde on.
  ///
  /// @param afterName whether a name stands before it, so that a dot begins its extension
  static int file(Characters text, int start, boolean afterName) {
    IntPredicate isName = i -> text.isAsciiAlphanumeric(i) || text.is(i, "_");
    int end = -1;
    int at = start;
    boolean named = afterName;
    while (true) {
      boolean first = at == start;
      if (text.is(at, "/")) {
        at++;
      } else if (named && text.is(at, ".") && isName.test(at + 1)) {
        at++;
      } else if (!first || named) {
        return end;
      }
      if (text.startsWith(at, "..")) {
        at += 2;
        if (text.at(at) != 0 && !text.is(at, "/") && !text.isSpace(at)) {
          return end;
        }
        end = at;
        named = false;
        continue;
      }
      boolean mark = text.is(at, ".~");
      if (mark && text.is(at + 1, "/")) {
        at++;
        named = false;
      } else if (isName.test(mark ? at + 1 : at) && !(at == start && text.is(at, "."))) {
        at = text.skip(at + 1, i -> isName.test(i) || text.is(i, "-"));
        end = at;
        named = true;
      } else {
        return end;
      }
    }
  }
}
