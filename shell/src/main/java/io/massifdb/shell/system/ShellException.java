package io.massifdb.shell.system;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/// The shell cannot do what it was asked; the message is for the user.
public final class ShellException extends Exception {
  private static final long serialVersionUID = 1;

  private final boolean hasPosition;

  public ShellException(String message) {
    this(message, false);
  }

  /// With `hasPosition` the message begins with its own file, line and "error:".
  public ShellException(String message, boolean hasPosition) {
    super(message);
    this.hasPosition = hasPosition;
  }

  public boolean hasPosition() {
    return hasPosition;
  }

  /// Names the file and the cause; the JDK's own message is often the file's name alone.
  public static ShellException of(String file, IOException e) {
    String cause =
        switch (e) {
          case NoSuchFileException _ -> "No such file or directory";
          case AccessDeniedException _ -> "Permission denied";
          case FileSystemException other when other.getReason() != null -> other.getReason();
          default -> String.valueOf(e.getMessage());
        };
    return new ShellException(file + ": " + cause);
  }
}
