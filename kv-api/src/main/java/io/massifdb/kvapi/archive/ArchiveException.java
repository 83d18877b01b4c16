package io.massifdb.kvapi.archive;

/// A destination or one of its files cannot be used. The message is for the operator. It holds no
/// secret, and neither does the exception keep a cause that might.
public final class ArchiveException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public enum Kind {
    /// A URI or a name is malformed.
    INVALID,
    /// The node or the storage denies access.
    FORBIDDEN,
    /// A file or a bucket does not exist.
    MISSING,
    /// The storage failed or did not answer; another attempt may succeed.
    UNAVAILABLE,
    FULL,
    /// A file is not what was written.
    DAMAGED,
    /// The file is sound, but the passphrase is wrong, missing or needless.
    WRONG_PASSPHRASE,
    /// This build or this node lacks a required capability.
    UNSUPPORTED
  }

  private final Kind kind;

  public ArchiveException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public static ArchiveException damaged(String name, String how) {
    return new ArchiveException(
        Kind.DAMAGED, "backup file \"%s\" is damaged: %s".formatted(name, how));
  }

  public static ArchiveException tooLarge(String name, long bytes, int bytesMax) {
    return damaged(name, "it has %s bytes, and should have at most %s".formatted(bytes, bytesMax));
  }

  public static ArchiveException missing(Destination destination, String name) {
    return new ArchiveException(
        Kind.MISSING,
        "backup file \"%s\" is missing from %s".formatted(name, destination.location()));
  }

  public Kind kind() {
    return kind;
  }

  public boolean isTransient() {
    return kind == Kind.UNAVAILABLE;
  }

  public String message() {
    return String.valueOf(getMessage());
  }
}
