package io.massifdb.server.seam.archive;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.DestinationUris;
import io.massifdb.kvapi.archive.Destinations;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Opens the destinations of a node of production or of embedded mode, by the scheme of the URI.
public final class NodeDestinations implements Destinations {
  private static final Pattern SCHEME = Pattern.compile("([A-Za-z][A-Za-z0-9-]{0,19})://");
  private static final int URI_LENGTH_MAX = 16_384;
  private static final Duration CALL_LIMIT = Duration.ofMinutes(10);
  private static final Duration SILENCE = Duration.ofSeconds(30);
  private static final Map<String, Destinations> MOUNTED = new ConcurrentHashMap<>();

  private final DirectoryRules rules;
  private final Map<String, String> environment;
  private final Duration silence;

  /// Unmounts the storage when closed.
  public interface Mount extends AutoCloseable {
    @Override
    void close();
  }

  public NodeDestinations(DirectoryRules rules) {
    this(rules, System.getenv(), SILENCE);
  }

  /// @param silence a request to a server fails when it sends nothing for so long
  NodeDestinations(DirectoryRules rules, Map<String, String> environment, Duration silence) {
    this.rules = rules;
    this.environment = environment;
    this.silence = silence;
  }

  /// For tests: all nodes of this process find this storage under a scheme of its own.
  public static Mount mount(String scheme, Destinations storage) {
    if (MOUNTED.putIfAbsent(scheme, storage) != null) {
      throw new IllegalStateException(scheme + " is mounted already");
    }
    return () -> MOUNTED.remove(scheme);
  }

  @Override
  public Destination open(String uri) {
    if (uri.length() > URI_LENGTH_MAX) {
      throw new ArchiveException(Kind.INVALID, "the URI of the backup destination is too long");
    }
    if (!uri.equals(uri.strip()) || uri.chars().anyMatch(Character::isISOControl)) {
      throw invalid(uri, "it has a control character, or a space at one end");
    }
    Matcher scheme = SCHEME.matcher(uri);
    if (!scheme.lookingAt()) {
      return directory(uri, uri);
    }
    String name = scheme.group(1).toLowerCase(Locale.ROOT);
    String rest = uri.substring(scheme.end());
    Destinations mounted = MOUNTED.get(name);
    if (name.equals("file")) {
      return directory(uri, decode(uri, rest));
    } else if (name.equals("s3")) {
      return s3(S3Location.parse(uri, rest, environment));
    } else if (mounted != null) {
      return mounted.open(uri);
    }
    throw new ArchiveException(
        Kind.UNSUPPORTED,
        "backup destinations of the kind %s:// are not supported: use file:///path or s3://bucket/prefix"
            .formatted(name));
  }

  /// The SDK is an optional dependency, which embedded mode does not bring.
  private Destination s3(S3Location location) {
    for (String type : List.of("services/s3/S3Client", "http/urlconnection/ProxyConfiguration")) {
      if (getClass().getResource("/software/amazon/awssdk/" + type + ".class") == null) {
        throw new ArchiveException(
            Kind.UNSUPPORTED,
            "backups in S3 need software.amazon.awssdk:s3 and url-connection-client"
                + " on the class path");
      }
    }
    return new DetachedDestination(new S3Destination(location, silence), CALL_LIMIT);
  }

  private Destination directory(String uri, String text) {
    if (!DestinationUris.redact(uri).equals(uri) || uri.contains("?")) {
      throw invalid(uri, "a directory takes no parameters; in a file:// URI, write ?#&; with %");
    }
    Path path;
    try {
      path = Path.of(text);
    } catch (InvalidPathException _) {
      throw invalid(uri, "it is not a path");
    }
    if (!path.isAbsolute()) {
      throw invalid(uri, "give an absolute path, file:///path or s3://bucket/prefix");
    }
    for (Path part : path) {
      if (part.toString().equals("..")) {
        throw invalid(uri, "the path must not contain \"..\"");
      }
    }
    return new DetachedDestination(
        new DirectoryDestination(uri, path.normalize(), rules), CALL_LIMIT);
  }

  /// Keeps plus signs, because access keys contain them and users paste them unescaped.
  static String decode(String uri, String part) {
    try {
      return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw invalid(uri, "a % is not followed by two hexadecimal digits");
    }
  }

  static ArchiveException invalid(String uri, String why) {
    return new ArchiveException(
        Kind.INVALID,
        "invalid backup destination \"%s\": %s"
            .formatted(DestinationUris.redact(uri).replaceAll("\\p{Cntrl}", "?"), why));
  }
}
