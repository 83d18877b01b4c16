package io.massifdb.txnlayer;

/// The outcome of a commit is unknown. The caller can look it up later with the token.
public final class CommitAmbiguousException extends TransactionException {
  private final TransactionToken token;

  public CommitAmbiguousException(TransactionToken token, String message) {
    super("40003", message);
    this.token = token;
  }

  public TransactionToken token() {
    return token;
  }
}
