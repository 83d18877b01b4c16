package io.massifdb.sqlfrontend.lexer;

import io.massifdb.catalog.dependency.StoredText;
import io.massifdb.expression.Limits;
import io.massifdb.expression.SqlException;
import io.massifdb.expression.SqlState;
import io.massifdb.expression.memory.Headroom;
import io.massifdb.expression.text.Texts;
import io.massifdb.expression.value.NumberSpelling;
import io.massifdb.kvapi.admission.Work;
import io.massifdb.sqlfrontend.lexer.SqlScanner.Kind;
import io.massifdb.sqlfrontend.parser.generated.MassifGrammarConstants;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Text to the tokens of the grammar. [SqlScanner] finds them; this class decodes their values and
/// raises the lexical errors.
///
/// A key word becomes an identifier here behind a dot, and so do `left` and `right` before a
/// parenthesis. The parser finds the other places where a key word is a name.
public final class Lexer {
  /// Longest identifier in bytes, as PostgreSQL's NAMEDATALEN - 1.
  public static final int IDENTIFIER_BYTES_MAX = 63;

  private static final Map<String, Integer> KEYWORDS = keywords();

  private final String sql;
  private final SqlScanner scanner;
  private final List<SqlToken> tokens = new ArrayList<>();
  private final List<String> notices = new ArrayList<>();
  private final Deque<SqlToken> open = new ArrayDeque<>();

  private Lexer(String sql, boolean alwaysEscapes) {
    this.sql = sql;
    this.scanner = new SqlScanner(sql, alwaysEscapes);
  }

  public record Result(List<SqlToken> tokens, List<String> notices) {}

  public static Result tokens(String sql) {
    Lexer lexer = new Lexer(sql, false);
    lexer.run();
    return new Result(lexer.tokens, lexer.notices);
  }

  /// Treats backslashes as escapes in plain strings too.
  static List<SqlToken> tokensWithEscapes(String sql) {
    Lexer lexer = new Lexer(sql, true);
    lexer.run();
    return lexer.tokens;
  }

  private static Map<String, Integer> keywords() {
    Map<String, Integer> map = new LinkedHashMap<>();
    for (int kind = MassifGrammarConstants.ALL;
        kind < MassifGrammarConstants.tokenImage.length;
        kind++) {
      map.put(MassifGrammarConstants.tokenImage[kind].replace("\"", ""), kind);
    }
    return map;
  }

  private void run() {
    for (Kind kind = scanner.nextToken(); kind != Kind.END; kind = scanner.nextToken()) {
      Work.checkpoint();
      Headroom.requireForStep(tokens.size());
      token(kind, sql.substring(scanner.start(), scanner.end()));
    }
    settleKeywords();
  }

  private void token(Kind kind, String image) {
    switch (kind) {
      case WORD -> word(image);
      case QUOTED_NAME -> quotedName(image);
      case PLAIN_STRING, SPECIAL_STRING -> string(image);
      case DOLLAR_STRING -> {
        requireClosed("dollar-quoted string");
        int tag = image.indexOf('$', 1) + 1;
        add(MassifGrammarConstants.SCONST, image, image.substring(tag, image.length() - tag), true);
      }
      case INTEGER -> number(MassifGrammarConstants.ICONST, image);
      case DECIMAL -> number(MassifGrammarConstants.NCONST, image);
      case PARAMETER -> add(MassifGrammarConstants.PARAM, image, image.substring(1), false);
      case OPERATOR, PUNCTUATION -> add(symbol(image), image, image, false);
      case OTHER -> reference();
      case COMMENT, END -> requireClosed("/* comment");
    }
  }

  private void requireClosed(String what) {
    if (!scanner.isClosed()) {
      throw lexicalError("unterminated " + what, scanner.start(), scanner.end());
    }
  }

  /// An id reference of a stored definition stands for a name or for a string. Any other character
  /// that begins no token is an error.
  private void reference() {
    int start = scanner.start();
    if (sql.charAt(start) != StoredText.MARK) {
      throw lexicalError("syntax error", start, scanner.end());
    }
    int end = StoredText.end(sql, start);
    scanner.seek(end);
    String reference = sql.substring(start, end);
    if (StoredText.isResolved(reference)) {
      if (end == sql.length() || sql.charAt(end) == ')') {
        markStored();
      }
    } else if (StoredText.isOid(reference)) {
      add(
          MassifGrammarConstants.SCONST,
          reference,
          String.valueOf(StoredText.objectId(reference)),
          true);
    } else {
      add(MassifGrammarConstants.IDENT, reference, reference, true);
    }
  }

  /// A stored text ends here. It is the whole text, or all that the open parenthesis holds.
  private void markStored() {
    for (SqlToken token : tokens.reversed()) {
      if (token.kind == MassifGrammarConstants.LPAREN && token.partner < 0) {
        return;
      }
      token.stored = true;
    }
  }

  private void add(int kind, String image, String value, boolean quoted) {
    SqlToken token = new SqlToken(kind, image, value, quoted, scanner.start(), scanner.end());
    token.index = tokens.size();
    tokens.add(token);
    switch (kind) {
      case MassifGrammarConstants.LPAREN, MassifGrammarConstants.LBRACKET -> {
        open.push(token);
        if (open.size() > Limits.PARENTHESES) {
          throw Limits.tooDeep("Parentheses", Limits.PARENTHESES);
        }
      }
      case MassifGrammarConstants.RPAREN, MassifGrammarConstants.RBRACKET -> {
        SqlToken opening = open.poll();
        if (opening != null) {
          opening.partner = token.index;
        }
      }
      case MassifGrammarConstants.SEMICOLON -> open.clear();
      default -> {}
    }
  }

  public static SqlException tooDeep() {
    return new SqlException(
        SqlState.STATEMENT_TOO_COMPLEX,
        "stack depth limit exceeded",
        null,
        "The statement is nested too deeply.");
  }

  private SqlException lexicalError(String message, int start, int end) {
    return new SqlException(
            SqlState.SYNTAX_ERROR, message + " at or near \"" + sql.substring(start, end) + "\"")
        .withPosition(sql.codePointCount(0, start) + 1);
  }

  private void string(String image) {
    String text = unquoted(scanner.start() + image.indexOf('\''), scanner.hasEscapes());
    requireClosed("quoted string");
    char prefix = Character.toLowerCase(image.charAt(0));
    if (prefix == 'b' || prefix == 'x') {
      add(MassifGrammarConstants.BCONST, image, prefix + text, true);
      return;
    }
    if (prefix == 'u') {
      addUnescaped(MassifGrammarConstants.SCONST, text);
      return;
    }
    if (scanner.hasEscapes()) {
      text = Texts.requirePaired(text, SqlState.SYNTAX_ERROR);
    }
    add(MassifGrammarConstants.SCONST, image, text, true);
  }

  /// The contents of the current string or quoted name, with its pieces joined.
  private String unquoted(int opening, boolean escapes) {
    char quote = sql.charAt(opening);
    int end = scanner.isClosed() ? scanner.end() - 1 : scanner.end();
    StringBuilder text = new StringBuilder();
    int i = opening + 1;
    while (i < end) {
      char c = sql.charAt(i);
      if (c == quote && sql.charAt(i + 1) != quote) {
        i = scanner.continuation(i + 1) + 1;
      } else if (escapes && c == '\\' && i + 1 < end) {
        i = escape(i, text);
      } else {
        text.append(c);
        i += c == quote ? 2 : 1;
      }
    }
    return text.toString();
  }

  /// Reads one backslash escape of an E'' string and returns its end.
  private int escape(int backslash, StringBuilder text) {
    char c = sql.charAt(backslash + 1);
    switch (c) {
      case 'b' -> text.append('\b');
      case 'f' -> text.append('\f');
      case 'n' -> text.append('\n');
      case 'r' -> text.append('\r');
      case 't' -> text.append('\t');
      case 'v' -> text.append('\u000b');
      case 'u' -> {
        return codePoint(backslash, 4, text);
      }
      case 'U' -> {
        return codePoint(backslash, 8, text);
      }
      case 'x' -> {
        return byteEscape(backslash, backslash + 2, 16, 2, text);
      }
      case '0', '1', '2', '3', '4', '5', '6', '7' -> {
        return byteEscape(backslash, backslash + 1, 8, 3, text);
      }
      default -> text.append(c);
    }
    return backslash + 2;
  }

  private int codePoint(int backslash, int digits, StringBuilder text) {
    int end = Math.min(sql.length(), backslash + 2 + digits);
    String hex = sql.substring(backslash + 2, end);
    if (hex.length() < digits || !hex.chars().allMatch(c -> Character.digit(c, 16) >= 0)) {
      throw new SqlException(
              SqlState.INVALID_ESCAPE_SEQUENCE,
              "invalid Unicode escape",
              null,
              "Unicode escapes must be \\uXXXX or \\UXXXXXXXX.")
          .withPosition(sql.codePointCount(0, backslash) + 1);
    }
    long value = Long.parseLong(hex, 16);
    if (value == 0 || value > Character.MAX_CODE_POINT) {
      throw lexicalError("invalid Unicode escape value", backslash, end);
    }
    text.appendCodePoint((int) value);
    return end;
  }

  private int byteEscape(int backslash, int from, int radix, int digits, StringBuilder text) {
    int end = from;
    while (end < sql.length()
        && end < from + digits
        && Character.digit(sql.charAt(end), radix) >= 0) {
      end++;
    }
    if (end == from) {
      text.append(sql.charAt(backslash + 1));
      return backslash + 2;
    }
    int value = Integer.parseInt(sql.substring(from, end), radix);
    if (value == 0 || value > 127) {
      throw new SqlException(
              SqlState.CHARACTER_NOT_IN_REPERTOIRE,
              "invalid byte sequence for encoding \"UTF8\": 0x%02x".formatted(value & 0xff))
          .withPosition(sql.codePointCount(0, backslash) + 1);
    }
    text.append((char) value);
    return end;
  }

  /// Adds a U& string or name, together with the UESCAPE clause behind it.
  private void addUnescaped(int kind, String text) {
    int start = scanner.start();
    int end = scanner.end();
    char escape = '\\';
    if (scanner.nextToken() == Kind.WORD
        && sql.substring(scanner.start(), scanner.end()).equalsIgnoreCase("uescape")) {
      escape = escapeCharacter();
      end = scanner.end();
    }
    scanner.seek(end);
    String value = unescape(text, escape, start);
    value = kind == MassifGrammarConstants.IDENT ? truncated(value) : value;
    SqlToken token = new SqlToken(kind, sql.substring(start, end), value, true, start, end);
    token.index = tokens.size();
    tokens.add(token);
  }

  private char escapeCharacter() {
    if (scanner.nextToken() != Kind.PLAIN_STRING || !scanner.isClosed()) {
      throw lexicalError(
          "UESCAPE must be followed by a simple string literal", scanner.start(), scanner.end());
    }
    String text = unquoted(scanner.start(), false);
    if (!text.matches("[!-~&&[^0-9A-Fa-f+'\"]]")) {
      throw lexicalError("invalid Unicode escape character", scanner.start(), scanner.end());
    }
    return text.charAt(0);
  }

  /// `\XXXX` and `\+XXXXXX` of U& strings.
  private String unescape(String text, char escape, int start) {
    StringBuilder result = new StringBuilder();
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i);
      if (c != escape) {
        result.append(c);
        i++;
        continue;
      }
      if (i + 1 < text.length() && text.charAt(i + 1) == escape) {
        result.append(escape);
        i += 2;
        continue;
      }
      boolean plus = i + 1 < text.length() && text.charAt(i + 1) == '+';
      int from = i + (plus ? 2 : 1);
      int end = from + (plus ? 6 : 4);
      if (end > text.length()
          || !text.substring(from, end).chars().allMatch(d -> Character.digit(d, 16) >= 0)) {
        throw new SqlException(
                SqlState.SYNTAX_ERROR,
                "invalid Unicode escape",
                null,
                "Unicode escapes must be \\XXXX or \\+XXXXXX.")
            .withPosition(sql.codePointCount(0, start) + 1);
      }
      int value = Integer.parseInt(text.substring(from, end), 16);
      if (value == 0 || value > Character.MAX_CODE_POINT) {
        throw lexicalError("invalid Unicode escape value", start, start + 1);
      }
      result.appendCodePoint(value);
      i = end;
    }
    return Texts.requirePaired(result, SqlState.SYNTAX_ERROR);
  }

  private void quotedName(String image) {
    requireClosed("quoted identifier");
    int start = scanner.start();
    String name = unquoted(start + image.indexOf('"'), false);
    if (name.isEmpty()) {
      throw lexicalError("zero-length delimited identifier", start, scanner.end());
    }
    if (image.charAt(0) == '"') {
      add(MassifGrammarConstants.IDENT, image, truncated(name), true);
    } else {
      addUnescaped(MassifGrammarConstants.IDENT, name);
    }
  }

  private void word(String image) {
    String lower = lowerCase(image);
    add(KEYWORDS.getOrDefault(lower, MassifGrammarConstants.IDENT), image, truncated(lower), false);
  }

  /// ASCII letters only: what PostgreSQL does in an UTF-8 database.
  public static String lowerCase(String word) {
    char[] lower = null;
    for (int i = 0; i < word.length(); i++) {
      char c = word.charAt(i);
      if (c >= 'A' && c <= 'Z') {
        if (lower == null) {
          lower = word.toCharArray();
        }
        lower[i] = (char) (c + 32);
      }
    }
    return lower == null ? word : new String(lower);
  }

  private String truncated(String name) {
    if (name.length() <= IDENTIFIER_BYTES_MAX / 3
        || name.getBytes(StandardCharsets.UTF_8).length <= IDENTIFIER_BYTES_MAX) {
      return name;
    }
    int bytes = 0;
    int i = 0;
    while (i < name.length()) {
      int point = name.codePointAt(i);
      int width = point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4;
      if (bytes + width > IDENTIFIER_BYTES_MAX) {
        break;
      }
      bytes += width;
      i += Character.charCount(point);
    }
    String cut = name.substring(0, i);
    notices.add("identifier \"" + name + "\" will be truncated to \"" + cut + "\"");
    return cut;
  }

  private void number(int kind, String image) {
    int end = scanner.junkEnd();
    if (end > scanner.end()) {
      throw lexicalError(faultOfNumber(sql.substring(scanner.start(), end)), scanner.start(), end);
    }
    // The value is plain, so that stored definitions hold only what every release can read.
    add(kind, image, NumberSpelling.plain(image), false);
  }

  private static String faultOfNumber(String text) {
    return switch (lowerCase(text)) {
      case "0x", "0x_" -> "invalid hexadecimal integer";
      case "0o", "0o_" -> "invalid octal integer";
      case "0b", "0b_" -> "invalid binary integer";
      default -> "trailing junk after numeric literal";
    };
  }

  private static int symbol(String text) {
    return switch (text) {
      case "(" -> MassifGrammarConstants.LPAREN;
      case ")" -> MassifGrammarConstants.RPAREN;
      case "[" -> MassifGrammarConstants.LBRACKET;
      case "]" -> MassifGrammarConstants.RBRACKET;
      case "," -> MassifGrammarConstants.COMMA;
      case ";" -> MassifGrammarConstants.SEMICOLON;
      case "." -> MassifGrammarConstants.DOT;
      case ":" -> MassifGrammarConstants.COLON;
      case "::" -> MassifGrammarConstants.TYPECAST;
      case ":=" -> MassifGrammarConstants.COLON_EQUALS;
      case "+" -> MassifGrammarConstants.PLUS;
      case "-" -> MassifGrammarConstants.MINUS;
      case "*" -> MassifGrammarConstants.STAR;
      case "/" -> MassifGrammarConstants.SLASH;
      case "%" -> MassifGrammarConstants.PERCENT;
      case "^" -> MassifGrammarConstants.CARET;
      case "<" -> MassifGrammarConstants.LT;
      case ">" -> MassifGrammarConstants.GT;
      case "=" -> MassifGrammarConstants.EQ;
      case "<=" -> MassifGrammarConstants.LE;
      case ">=" -> MassifGrammarConstants.GE;
      case "<>", "!=" -> MassifGrammarConstants.NE;
      case "=>" -> MassifGrammarConstants.EQUALS_GREATER;
      default -> MassifGrammarConstants.OP;
    };
  }

  /// Words of the grammar that are meant as names become identifiers.
  private void settleKeywords() {
    for (int i = 0; i < tokens.size(); i++) {
      SqlToken token = tokens.get(i);
      if (token.kind < MassifGrammarConstants.ALL) {
        continue;
      }
      int before = i == 0 ? -1 : tokens.get(i - 1).kind;
      int behind = i + 1 == tokens.size() ? -1 : tokens.get(i + 1).kind;
      boolean name =
          behind == MassifGrammarConstants.LPAREN
              && (token.kind == MassifGrammarConstants.LEFT
                  || token.kind == MassifGrammarConstants.RIGHT);
      if (name || before == MassifGrammarConstants.DOT) {
        token.kind = MassifGrammarConstants.IDENT;
      }
    }
  }
}
