package io.massifdb.kvapi.archive;

import java.util.regex.Pattern;

/// Validates the names that a destination accepts. They are relative and no part begins with a dot,
/// so a name from a manifest cannot escape its collection.
public final class FileNames {
  /// The suffix of all backup files.
  public static final String SUFFIX = ".mbk";

  public static final int LENGTH_MAX = 400;
  public static final int PARTS_MAX = 8;

  private static final Pattern PART = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9_.-]{0,199}");
  private static final int SHOWN_MAX = 80;

  private FileNames() {}

  public static boolean isFile(String name) {
    return name.endsWith(SUFFIX) && isPath(name);
  }

  /// Whether this is a valid path segment.
  public static boolean isPart(String part) {
    return PART.matcher(part).matches();
  }

  public static String checkFile(String name) {
    return check(isFile(name), "file", name);
  }

  /// Also accepts the empty name of the top folder.
  public static String checkFolder(String name) {
    return name.isEmpty() ? name : checkSubfolder(name);
  }

  public static String checkSubfolder(String name) {
    return check(isPath(name), "folder", name);
  }

  public static String prefix(String folder) {
    return checkFolder(folder).isEmpty() ? "" : folder + "/";
  }

  private static boolean isPath(String name) {
    if (name.length() > LENGTH_MAX) {
      return false;
    }
    String[] parts = name.split("/", -1);
    for (String part : parts) {
      if (!isPart(part)) {
        return false;
      }
    }
    return parts.length <= PARTS_MAX;
  }

  private static String check(boolean valid, String what, String name) {
    if (!valid) {
      String shown = name.length() > SHOWN_MAX ? name.substring(0, SHOWN_MAX) + "..." : name;
      throw new ArchiveException(
          ArchiveException.Kind.INVALID,
          "\"%s\" is not the name of a %s of a backup"
              .formatted(shown.replaceAll("[^ -~]", "?"), what));
    }
    return name;
  }
}
