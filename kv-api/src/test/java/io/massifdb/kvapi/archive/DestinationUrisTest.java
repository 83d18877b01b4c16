package io.massifdb.kvapi.archive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DestinationUrisTest {
  @Test
  void keepsWhatIsPublic() {
    assertThat(
            DestinationUris.redact(
                "s3://b/p?AWS_ACCESS_KEY_ID=id&AWS_SECRET_ACCESS_KEY=a/b+c=&AWS_SESSION_TOKEN=t"
                    + "&AWS_ENDPOINT=http://127.0.0.1:9000&AWS_REGION=eu-west-1"))
        .isEqualTo(
            "s3://b/p?AWS_ACCESS_KEY_ID=redacted&AWS_SECRET_ACCESS_KEY=redacted"
                + "&AWS_SESSION_TOKEN=redacted&AWS_ENDPOINT=http://127.0.0.1:9000"
                + "&AWS_REGION=eu-west-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "/mnt/back ups/a@b",
        "file:///mnt/backups",
        "s3://bucket/prefix?AUTH=implicit&AWS_ENDPOINT=https%3A%2F%2Flocalhost%3A9000"
      })
  void changesNothingWithoutSecrets(String uri) {
    assertThat(DestinationUris.redact(uri)).isEqualTo(uri);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "s3://b/p?aws_secret_access_key=HUSH",
        "s3://b/p?AWS_SECRET_KEY=HUSH",
        "s3://b/p?AWS_SECRET_ACCESS_KEY=a&HUSH=x",
        "s3://b/p?AWS_SECRET_ACCESS_KEY=a&HUSH",
        "s3://b/p&AWS_SECRET_ACCESS_KEY=HUSH",
        "s3://b/p/AWS_SECRET_ACCESS_KEY=HUSH",
        "s3://b/p#HUSH",
        "s3://b/p?AWS_REGION=x?AWS_SECRET_ACCESS_KEY=HUSH",
        "s3://b/p?AWS_REGION=x;AWS_SECRET_ACCESS_KEY=HUSH",
        "s3://b/p?AWS_REGION=x&amp;AWS_SECRET_ACCESS_KEY=HUSH",
        "s3://b/p?AWS_ENDPOINT=http://id:HUSH@localhost",
        "s3://id:HUSH@b/p",
        "s3://id:HUSH/a@b/p?AWS_REGION=x",
        "s3://id:HUSH?a@b/p",
        "s3://id:HUSH#a@b/p",
        "id:HUSH@b/p",
        "gs://b/p?CREDENTIALS=HUSH",
        "/mnt/x?AWS_SECRET_ACCESS_KEY=HUSH"
      })
  void hidesSecretsOfMalformedUris(String uri) {
    assertThat(DestinationUris.redact(uri)).doesNotContain("HUSH").contains("redacted");
  }
}
