package io.massifdb.server.seam.archive;

import static io.massifdb.server.seam.archive.NodeDestinations.invalid;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.DestinationUris;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// All that it takes to reach a collection in S3, from its URI. Nothing is left for the client
/// library to find out, so it has no reason to ask a profile or a metadata service.
///
/// @param shown the URI without its secrets
/// @param prefix of all keys: empty, or with a slash at its end
/// @param pathStyle the bucket is named in the path, and not in the host
record S3Location(
    String shown,
    String bucket,
    String prefix,
    URI endpoint,
    String region,
    boolean pathStyle,
    String keyId,
    String secret,
    @Nullable String token) {
  private static final String KEY_ID = "AWS_ACCESS_KEY_ID";
  private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
  private static final String TOKEN = "AWS_SESSION_TOKEN";
  private static final String ENDPOINT = "AWS_ENDPOINT";
  private static final String REGION = "AWS_REGION";
  private static final String PATH_STYLE = "AWS_USE_PATH_STYLE";
  private static final String AUTH = "AUTH";
  private static final List<String> PARAMETERS =
      List.of(KEY_ID, SECRET, TOKEN, ENDPOINT, REGION, PATH_STYLE, AUTH);

  /// Leaves room for a file's name within S3's 1024 bytes.
  private static final int PREFIX_BYTES_MAX = 600;

  /// @param rest the URI behind `s3://`
  /// @param environment the node's, which counts only with `AUTH=implicit`
  static S3Location parse(String uri, String rest, Map<String, String> environment) {
    String[] placeAndQuery = rest.split("\\?", 2);
    String[] bucketAndPath = placeAndQuery[0].split("/", 2);
    if (!bucketAndPath[0].matches("[A-Za-z0-9][A-Za-z0-9._-]{1,253}[A-Za-z0-9]")) {
      throw invalid(uri, "write s3://bucket/prefix?parameters, with a bucket's name");
    }
    String prefix = prefix(uri, bucketAndPath.length == 1 ? "" : bucketAndPath[1]);
    Map<String, String> given = parameters(uri, placeAndQuery.length == 1 ? "" : placeAndQuery[1]);
    boolean implicit = choice(uri, given, AUTH, "implicit", "specified", false);
    if (implicit && List.of(KEY_ID, SECRET, TOKEN).stream().anyMatch(given::containsKey)) {
      throw invalid(uri, "AUTH=implicit takes the keys from the node's environment, not the URI");
    }
    Map<String, String> keys = implicit ? environment : given;
    String keyId = credential(uri, keys, KEY_ID);
    String secret = credential(uri, keys, SECRET);
    if (keyId == null || secret == null) {
      String both = KEY_ID + " and " + SECRET;
      throw invalid(
          uri,
          implicit
              ? "the node's environment lacks " + both
              : "give " + both + ", or AUTH=implicit for those of the node's environment");
    }
    String endpoint = given.get(ENDPOINT);
    String region = region(uri, given.getOrDefault(REGION, keys.get(REGION)), endpoint != null);
    return new S3Location(
        DestinationUris.redact(uri),
        bucketAndPath[0],
        prefix,
        endpoint(uri, endpoint == null ? amazonHost(region) : endpoint),
        region,
        choice(uri, given, PATH_STYLE, "true", "false", endpoint != null),
        keyId,
        secret,
        credential(uri, keys, TOKEN));
  }

  private static String prefix(String uri, String path) {
    // Parameters behind a mistyped question mark must not become the names of objects.
    if (!DestinationUris.redact("/" + path).equals("/" + path) || path.contains("@")) {
      throw invalid(uri, "parameters begin with ?; in the prefix, write &#;@ with %");
    }
    String prefix = NodeDestinations.decode(uri, path).replaceFirst("/$", "");
    if (prefix.isEmpty()) {
      return "";
    }
    for (String part : prefix.split("/", -1)) {
      if (part.matches("\\.{0,2}") || part.chars().anyMatch(Character::isISOControl)) {
        throw invalid(uri, "a part of the prefix is empty, a dot or two, or not printable");
      }
    }
    if (prefix.getBytes(StandardCharsets.UTF_8).length > PREFIX_BYTES_MAX) {
      throw invalid(uri, "the prefix has more than " + PREFIX_BYTES_MAX + " bytes");
    }
    return prefix + "/";
  }

  private static Map<String, String> parameters(String uri, String query) {
    Map<String, String> given = new HashMap<>();
    for (String parameter : query.isEmpty() ? new String[0] : query.split("&", -1)) {
      String[] nameAndValue = parameter.split("=", 2);
      String name = nameAndValue[0];
      if (!PARAMETERS.contains(name)) {
        // An unrecognised name may be the rest of a secret that contains an ampersand.
        String shown = name.matches("(?i)(AWS|S3|ASSUME)_\\w{1,40}") ? name : "a parameter";
        throw invalid(uri, shown + " is not one of " + String.join(", ", PARAMETERS));
      }
      if (nameAndValue.length == 1 || nameAndValue[1].isEmpty()) {
        throw invalid(uri, name + " has no value");
      }
      if (given.put(name, NodeDestinations.decode(uri, nameAndValue[1])) != null) {
        throw invalid(uri, name + " is given twice");
      }
    }
    return given;
  }

  private static boolean choice(
      String uri, Map<String, String> given, String name, String yes, String no, boolean absent) {
    String value = given.get(name);
    if (value != null && !value.equals(yes) && !value.equals(no)) {
      throw invalid(uri, "%s is %s or %s".formatted(name, yes, no));
    }
    return value == null ? absent : value.equals(yes);
  }

  private static @Nullable String credential(String uri, Map<String, String> keys, String name) {
    String value = keys.getOrDefault(name, "");
    if (!value.matches("[!-~]*")) {
      throw invalid(uri, name + " holds a space or a character outside of ASCII");
    }
    return value.isEmpty() ? null : value;
  }

  private static String region(String uri, @Nullable String region, boolean ownEndpoint) {
    if (region == null && !ownEndpoint) {
      throw invalid(
          uri, "give " + REGION + ", or " + ENDPOINT + " for storage other than Amazon's");
    }
    if (region != null && !region.matches("[A-Za-z0-9][A-Za-z0-9-]{0,62}")) {
      throw invalid(uri, REGION + " is a name such as eu-central-1");
    }
    return region == null ? "us-east-1" : region;
  }

  private static String amazonHost(String region) {
    return "s3." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : "");
  }

  private static URI endpoint(String uri, String text) {
    String url = (text.contains("://") ? text : "https://" + text).replaceFirst("/$", "");
    ArchiveException malformed =
        invalid(uri, ENDPOINT + " is a URL such as https://host:9000, without user or path");
    try {
      URI endpoint = new URI(url);
      if (!url.matches("https?://[^/@?#]+")
          || endpoint.getHost() == null
          || endpoint.getPort() > 0xFFFF) {
        throw malformed;
      }
      return endpoint;
    } catch (URISyntaxException _) {
      throw malformed;
    }
  }

  /// Redacts credentials in a message from the library or the server.
  String withoutSecrets(String text) {
    String rest = token == null ? text : text.replace(token, "redacted");
    return rest.replace(secret, "redacted").replace(keyId, "redacted");
  }

  @Override
  public String toString() {
    return shown;
  }
}
