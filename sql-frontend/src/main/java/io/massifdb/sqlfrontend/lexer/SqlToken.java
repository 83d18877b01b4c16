package io.massifdb.sqlfrontend.lexer;

import io.massifdb.sqlfrontend.parser.generated.Token;
import org.jspecify.annotations.Nullable;

/// A token with its place in the text. Words that are not reserved are identifiers.
public final class SqlToken extends Token {
  /// The text without quotes and escapes; of an unquoted word its lower case, and of a number its
  /// plain decimal digits.
  public final String value;

  /// Whether the text stands in quotes, so that it is no keyword.
  public final boolean quoted;

  public final int start;
  public final int end;

  /// The token's index in the token list.
  public int index;

  /// For an opening parenthesis or bracket the index of the closing one, else -1.
  public int partner = -1;

  /// The schema of a qualified operator.
  public @Nullable String schema;

  /// Whether it is part of a stored definition, which names users' objects by id. All other names
  /// in it are built in, whatever the reader's search path is: else the reader could change the
  /// meaning of a policy or a check.
  public boolean stored;

  public SqlToken(int kind, String image, String value, boolean quoted, int start, int end) {
    this.kind = kind;
    this.image = image;
    this.value = value;
    this.quoted = quoted;
    this.start = start;
    this.end = end;
    this.beginLine = 1;
    this.endLine = 1;
    this.beginColumn = start + 1;
    this.endColumn = end;
  }

  /// Whether this is that word, unquoted.
  public boolean is(String lowerCase) {
    return !quoted && value.equals(lowerCase) && SqlScanner.isWordStart(image.charAt(0));
  }
}
