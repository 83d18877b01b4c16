package io.massifdb.conninfo;

/// The message quotes none of the input, since a password with a space or a slash looks like other
/// parts.
public final class MalformedConninfoException extends Exception {
  private static final long serialVersionUID = 1;

  MalformedConninfoException(String why) {
    super(why);
  }
}
