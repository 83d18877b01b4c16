package io.massifdb.expression.search;

import io.massifdb.expression.memory.Headroom;
import io.massifdb.kvapi.admission.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Cuts a text into the tokens of PostgreSQL's default parser. Where several kinds fit, a host or
/// an address goes before a file name, and that before a word or a number.
public final class DocumentParser {
  public record Token(TokenKind kind, String text) {}

  private final Characters text;
  private final Consumer<Token> tokens;
  private int start;

  /// Inside of `<script>` or `<style>`.
  private boolean ignoring;

  /// No host begins before this index: it keeps `a_a_a_...` from being scanned again and again.
  private int hostless;

  private DocumentParser(String text, Consumer<Token> tokens) {
    this.text = new Characters(text);
    this.tokens = tokens;
  }

  static void parse(String text, Consumer<Token> tokens) {
    DocumentParser parser = new DocumentParser(text, tokens);
    for (int count = 1; parser.text.at(parser.start) != 0; count++) {
      if (count % 256 == 0) {
        Work.checkpoint();
      }
      parser.next();
    }
  }

  public static List<Token> parse(String text) {
    List<Token> all = new ArrayList<>();
    parse(
        text,
        token -> {
          Headroom.requireNext(all.size());
          all.add(token);
        });
    return all;
  }

  /// Emits a token that ends at `end`. Emits nothing and returns false if `end` is -1.
  private boolean emit(TokenKind kind, int end) {
    if (end >= 0) {
      tokens.accept(new Token(kind, text.between(start, end)));
      start = end;
    }
    return end >= 0;
  }

  private void next() {
    if (text.is(start, "<") && tag()) {
      return;
    }
    if (ignoring) {
      emit(TokenKind.BLANK, text.skip(start + 1, i -> !text.is(i, "<")));
    } else if (text.isLetter(start)) {
      word();
    } else if (text.isDigit(start)) {
      number();
    } else if (!symbol()) {
      emit(
          TokenKind.BLANK,
          text.skip(start + 1, i -> !text.isAlphanumeric(i) && !text.is(i, "<-+&/")));
    }
  }

  private boolean tag() {
    int end = Markup.tag(text, start);
    int nameEnd = text.skip(start + 1, i -> text.isAsciiLetter(i) || text.is(i, "/"));
    if (text.is(nameEnd, ">") || text.isSpace(nameEnd)) {
      switch (text.between(start + 1, nameEnd).toLowerCase(Locale.ROOT)) {
        case "script", "style" -> ignoring = true;
        case "/script", "/style" -> ignoring = false;
        default -> {}
      }
    }
    return emit(TokenKind.TAG, end);
  }

  private boolean symbol() {
    return switch (text.at(start)) {
      case '-', '+' ->
          text.isDigit(start + 1) && decimal(text.skipDigits(start + 1), TokenKind.INT);
      case '&' -> emit(TokenKind.ENTITY, Markup.entity(text, start));
      case '~', '/', '.' -> emit(TokenKind.FILE, Markup.file(text, start, false));
      default -> false;
    };
  }

  private void word() {
    int ascii = text.skip(start, text::isAsciiLetter);
    if (ascii > start) {
      if (address(ascii) || file(ascii)) {
        return;
      }
      if (text.startsWith(ascii, "://")) {
        emit(TokenKind.PROTOCOL, ascii + 3);
        return;
      }
    }
    int end = text.skip(ascii, text::continuesWord);
    if (text.isDigit(end)) {
      numberedWord();
    } else if (!hyphenated(end)) {
      emit(end == ascii ? TokenKind.ASCIIWORD : TokenKind.WORD, end);
    }
  }

  private boolean file(int at) {
    return text.is(at, "./") && emit(TokenKind.FILE, Markup.file(text, at, true));
  }

  private int partEnd(int from) {
    return text.skip(from, i -> text.continuesWord(i) || text.isDigit(i));
  }

  private void numberedWord() {
    int end = partEnd(start);
    if (!email(end) && !file(end) && !hyphenated(end)) {
      emit(TokenKind.NUMWORD, end);
    }
  }

  private void number() {
    int end = text.skipDigits(start);
    if (emit(TokenKind.SFLOAT, exponent(end)) || address(end) || (text.is(end, "/") && file(end))) {
      return;
    }
    if (text.continuesWord(end)) {
      numberedWord();
    } else {
      decimal(end, TokenKind.UINT);
    }
  }

  private boolean decimal(int digits, TokenKind whole) {
    int end = digits;
    int dots = 0;
    for (; text.is(end, ".") && text.isDigit(end + 1); dots++) {
      end = text.skipDigits(end + 1);
    }
    if (dots > 1) {
      return whole == TokenKind.INT
          ? emit(TokenKind.BLANK, start + 1)
          : emit(TokenKind.VERSION, end);
    }
    return emit(TokenKind.SFLOAT, exponent(end)) || emit(dots == 0 ? whole : TokenKind.FLOAT, end);
  }

  private int exponent(int at) {
    int digits = text.is(at + 1, "+-") ? at + 2 : at + 1;
    return text.is(at, "eE") && text.isDigit(digits) ? text.skipDigits(digits) : -1;
  }

  private boolean isPart(int from) {
    return text.isAlphanumeric(from) && text.continuesWord(text.skipDigits(from));
  }

  /// Emits a hyphenated word as a whole, then its parts.
  private boolean hyphenated(int firstEnd) {
    int end = firstEnd;
    while (text.is(end, "-") && isPart(end + 1)) {
      end = partEnd(end + 1);
    }
    if (end == firstEnd) {
      return false;
    }
    TokenKind whole = kind(end, TokenKind.ASCIIHWORD, TokenKind.HWORD, TokenKind.NUMHWORD);
    tokens.accept(new Token(whole, text.between(start, end)));
    while (start < end) {
      int part = partEnd(start);
      emit(
          kind(part, TokenKind.HWORD_ASCIIPART, TokenKind.HWORD_PART, TokenKind.HWORD_NUMPART),
          part);
      if (text.is(start, "-") && text.isAlphanumeric(start + 1)) {
        emit(TokenKind.BLANK, start + 1);
      }
    }
    return true;
  }

  private TokenKind kind(int end, TokenKind ascii, TokenKind letters, TokenKind numbered) {
    if (IntStream.range(start, end).anyMatch(text::isDigit)) {
      return numbered;
    }
    return IntStream.range(start, end).allMatch(i -> text.at(i) < 128) ? ascii : letters;
  }

  /// Where the labels end that go on from here.
  private int labelsEnd(int from) {
    return text.skip(
        from,
        i -> text.isAsciiAlphanumeric(i) || (text.is(i, ".-_") && text.isAsciiAlphanumeric(i + 1)));
  }

  /// A host ends with the last label of two or more letters behind a dot, or with its port.
  private int hostEnd(int from, int labelsEnd) {
    for (int dot = labelsEnd - 1; dot >= from; dot--) {
      int end = text.is(dot, ".") ? text.skip(dot + 1, text::isAsciiLetter) : dot;
      if (end > dot + 2 && !text.isDigit(end)) {
        return text.is(end, ":") && text.isDigit(end + 1) ? text.skipDigits(end + 1) : end;
      }
    }
    return -1;
  }

  private boolean email(int at) {
    return text.is(at, "@")
        && text.isAsciiAlphanumeric(at + 1)
        && emit(TokenKind.EMAIL, hostEnd(at + 1, labelsEnd(at + 1)));
  }

  private boolean address(int from) {
    if (from < hostless) {
      return false;
    }
    int labelsEnd = labelsEnd(from);
    if (email(labelsEnd)) {
      return true;
    }
    int end = hostEnd(from, labelsEnd);
    if (end < 0) {
      hostless = labelsEnd;
      return false;
    }
    int pathEnd =
        text.is(end, "/")
            ? text.skip(
                end, i -> text.at(i) > ' ' && text.at(i) < 127 && !text.is(i, "\"<>\\^`{|}"))
            : end;
    if (pathEnd <= end + 1) {
      return emit(TokenKind.HOST, end);
    }
    tokens.accept(new Token(TokenKind.URL, text.between(start, pathEnd)));
    return emit(TokenKind.HOST, end) && emit(TokenKind.URL_PATH, pathEnd);
  }
}
