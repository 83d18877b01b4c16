package io.massifdb.server.seam.archive;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.util.Objects;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/// Puts the SDK's exceptions into words. Of a server's answer it keeps only the status and the
/// code, because the rest may quote the request and its credentials.
final class S3Failures {
  private static final int CAUSES_MAX = 10;
  private static final int REASON_LENGTH_MAX = 200;

  private record Reason(Kind kind, String text) {}

  private S3Failures() {}

  static ArchiveException explain(
      S3Location location, String verb, String name, RuntimeException failure) {
    Reason reason =
        failure instanceof AwsServiceException answer
            ? ofAnswer(location, answer)
            : ofClient(location, failure);
    String what = name.isEmpty() ? location.shown() : "\"%s\" in %s".formatted(name, location);
    return new ArchiveException(reason.kind, "cannot %s %s: %s".formatted(verb, what, reason.text));
  }

  private static Reason ofAnswer(S3Location location, AwsServiceException answer) {
    AwsErrorDetails details = answer.awsErrorDetails();
    String sent = details == null ? "" : Objects.requireNonNullElse(details.errorCode(), "");
    String code = sent.matches("[A-Za-z]{1,60}") ? sent : "";
    int status = answer.statusCode();
    String said = ("the server answered " + status + " " + code).strip();
    return switch (code) {
      case "NoSuchBucket" ->
          new Reason(Kind.MISSING, "bucket \"" + location.bucket() + "\" does not exist");
      case "ExpiredToken", "InvalidToken" ->
          new Reason(Kind.FORBIDDEN, said + "; check AWS_SESSION_TOKEN");
      case "PermanentRedirect", "AuthorizationHeaderMalformed" ->
          new Reason(Kind.INVALID, said + "; check AWS_REGION");
      case "RequestTimeTooSkewed" -> new Reason(Kind.FORBIDDEN, said + "; check the node's clock");
      case "QuotaExceeded", "XMinioStorageFull", "XMinioAdminBucketQuotaExceeded" ->
          new Reason(Kind.FULL, said);
      case "RequestTimeout", "BadDigest", "IncompleteBody" -> new Reason(Kind.UNAVAILABLE, said);
      default -> ofStatus(status, said);
    };
  }

  private static Reason ofStatus(int status, String said) {
    return switch (status) {
      case 401, 403 -> new Reason(Kind.FORBIDDEN, said + "; check the keys and their rights");
      case 404 -> new Reason(Kind.MISSING, said + "; check the bucket and AWS_ENDPOINT");
      case 408, 409, 429 -> new Reason(Kind.UNAVAILABLE, said);
      case 501 -> new Reason(Kind.UNSUPPORTED, said);
      case 507 -> new Reason(Kind.FULL, said);
      default -> new Reason(status >= 500 ? Kind.UNAVAILABLE : Kind.INVALID, said);
    };
  }

  private static Reason ofClient(S3Location location, RuntimeException failure) {
    Throwable cause = failure;
    for (int depth = 0; depth < CAUSES_MAX && cause.getCause() != null; depth++) {
      cause = cause.getCause();
      if (cause instanceof CertificateException) {
        return new Reason(Kind.FORBIDDEN, "the node does not trust the server's certificate");
      }
    }
    if (cause instanceof UnknownHostException) {
      return new Reason(Kind.UNAVAILABLE, "the server's name is unknown");
    }
    String text =
        location.withoutSecrets(
            Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName()));
    String line = text.replaceAll("\\p{Cntrl}", " ");
    return new Reason(
        Kind.UNAVAILABLE, line.substring(0, Math.min(line.length(), REASON_LENGTH_MAX)));
  }
}
