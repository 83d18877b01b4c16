package io.massifdb.server.seam;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/// Puts failures of the file system into words: the JDK's message is often only a path.
public final class FileFailures {
  private FileFailures() {}

  public static String reason(IOException failure) {
    return switch (failure) {
      case AccessDeniedException e ->
          "user %s has no permission for %s"
              .formatted(System.getProperty("user.name"), e.getFile());
      case NoSuchFileException e -> e.getFile() + " does not exist";
      case FileAlreadyExistsException e -> e.getFile() + " is a file, not a directory";
      case NotDirectoryException e -> e.getFile() + " is a file, not a directory";
      case FileSystemException e when "Not a directory".equals(e.getReason()) ->
          "a part of the path " + e.getFile() + " is a file, not a directory";
      default -> String.valueOf(failure.getMessage());
    };
  }
}
