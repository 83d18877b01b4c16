package io.massifdb.expression.search;

import java.util.Locale;

/// The token types of PostgreSQL's default parser, in the order of their numbers.

public enum TokenKind {
  ASCIIWORD("Word, all ASCII"),
  WORD("Word, all letters"),
  NUMWORD("Word, letters and digits"),
  EMAIL("Email address"),
  URL("URL"),
  HOST("Host"),
  SFLOAT("Scientific notation"),
  VERSION("Version number"),
  HWORD_NUMPART("Hyphenated word part, letters and digits"),
  HWORD_PART("Hyphenated word part, all letters"),
  HWORD_ASCIIPART("Hyphenated word part, all ASCII"),
  BLANK("Space symbols"),
  TAG("XML tag"),
  PROTOCOL("Protocol head"),
  NUMHWORD("Hyphenated word, letters and digits"),
  ASCIIHWORD("Hyphenated word, all ASCII"),
  HWORD("Hyphenated word, all letters"),
  URL_PATH("URL path"),
  FILE("File or path name"),
  FLOAT("Decimal notation"),
  INT("Signed integer"),
  UINT("Unsigned integer"),
  ENTITY("XML entity");

  private final String description;

  TokenKind(String description) {
    this.description = description;
  }

  @SuppressWarnings("EnumOrdinal")
  public long number() {
    return ordinal() + 1L;
  }

  public String alias() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String description() {
    return description;
  }

  public boolean isIndexed() {
    return this != BLANK && this != TAG && this != PROTOCOL && this != ENTITY;
  }

  public boolean isOfLetters() {
    return switch (this) {
      case ASCIIWORD, WORD, HWORD_PART, HWORD_ASCIIPART, ASCIIHWORD, HWORD -> true;
      default -> false;
    };
  }

  /// Its parts follow it as tokens of their own.
  public boolean isCompound() {
    return this == URL || this == NUMHWORD || this == ASCIIHWORD || this == HWORD;
  }

  public boolean isNumber() {
    return this == SFLOAT || this == VERSION || this == FLOAT || this == INT || this == UINT;
  }
}
