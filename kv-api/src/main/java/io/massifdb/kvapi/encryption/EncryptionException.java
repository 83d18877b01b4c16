package io.massifdb.kvapi.encryption;

import java.io.IOException;

/// A key is missing or wrong, or the header of an encrypted file is damaged. The message holds no
/// key.
public final class EncryptionException extends IOException {
  private static final long serialVersionUID = 1;

  public EncryptionException(String message) {
    super(message);
  }
}
