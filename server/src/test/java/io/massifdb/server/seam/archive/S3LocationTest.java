package io.massifdb.server.seam.archive;

import static io.massifdb.server.seam.archive.DestinationContract.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.kvapi.archive.ArchiveException.Kind;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Only parses: it opens no connection.
class S3LocationTest {
  private static final String KEYS = "AWS_ACCESS_KEY_ID=id&AWS_SECRET_ACCESS_KEY=HUSH";

  private static S3Location parse(String rest, Map<String, String> environment) {
    return S3Location.parse("s3://" + rest, rest, environment);
  }

  @Test
  void takesKeysAsPastedOrEncoded() {
    S3Location location =
        parse("bucket/a%20b/c/?" + KEYS + "+/%2B=&AWS_ENDPOINT=localhost:9000/", Map.of());

    assertThat(location.prefix()).isEqualTo("a b/c/");
    assertThat(location.secret()).isEqualTo("HUSH+/+=");
    assertThat(location.endpoint()).hasToString("https://localhost:9000");
    assertThat(location.pathStyle()).isTrue();
    assertThat(location.toString()).doesNotContain("HUSH");
  }

  @Test
  void usesTheEnvironmentOnlyWhenAsked() {
    Map<String, String> environment =
        Map.of(
            "AWS_ACCESS_KEY_ID", "i",
            "AWS_SECRET_ACCESS_KEY", "s",
            "AWS_SESSION_TOKEN", "t",
            "AWS_REGION", "eu-west-1");
    S3Location location = parse("bucket?AUTH=implicit", environment);

    assertThat(location.token()).isEqualTo("t");
    assertThat(location.endpoint()).hasToString("https://s3.eu-west-1.amazonaws.com");
    assertThat(location.pathStyle()).isFalse();
    assertThat(parse("bucket?AWS_REGION=r&" + KEYS, environment).token()).isNull();
    assertRefused(Kind.INVALID, "AUTH=implicit", () -> parse("bucket?AWS_REGION=r", environment));
  }

  @ParameterizedTest
  @CsvSource({
    "?KEYS, bucket's name",
    "id:HUSH@bucket/p, bucket's name",
    "bucket/p&KEYS, begin with ?",
    "bucket/a/../b?KEYS, part of the prefix",
    "bucket//b?KEYS, part of the prefix",
    "bucket?KEYS, give AWS_REGION",
    "bucket?KEYS&AWS_REGION=a.b/c, AWS_REGION is a name",
    "bucket?KEYS&S3_STORAGE_CLASS=GLACIER, S3_STORAGE_CLASS is not one of",
    "bucket?KEYS&HUSH=x, a parameter is not one of",
    "bucket?KEYS&KEYS, given twice",
    "bucket?KEYS&AWS_REGION=, has no value",
    "bucket?KEYS%0A, holds a space",
    "bucket?KEYS%, hexadecimal",
    "bucket?KEYS&AUTH=implicit, not the URI",
    "bucket?AUTH=implicit, environment lacks",
    "bucket?AUTH=role, implicit or specified",
    "bucket?KEYS&AWS_ENDPOINT=ftp://localhost, AWS_ENDPOINT is a URL",
    "bucket?KEYS&AWS_ENDPOINT=http://id:HUSH@localhost, AWS_ENDPOINT is a URL",
    "bucket?KEYS&AWS_ENDPOINT=http://localhost:99999, AWS_ENDPOINT is a URL"
  })
  void refusesWithoutShowingSecrets(String rest, String message) {
    assertThat(
            assertRefused(Kind.INVALID, message, () -> parse(rest.replace("KEYS", KEYS), Map.of())))
        .hasMessageNotContaining("HUSH");
  }
}
