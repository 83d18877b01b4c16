package io.massifdb.server.seam.archive;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/// Makes clients of the AWS SDK that talk to one endpoint and to nothing else. Whatever is not set
/// here, the SDK would look up in `~/.aws` or at the cloud's metadata address: credentials, the
/// region, and the mode of its defaults. A client holds no thread or socket of its own, so it needs
/// no closing.
final class S3Clients {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

  /// A socket's timeout does not cover writes.
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(3);

  static final int ATTEMPTS = 3;
  private static final ScheduledThreadPoolExecutor TIMERS = timers();

  private S3Clients() {}

  /// @param silence an attempt fails when the server sends nothing for so long
  static S3Client create(S3Location location, Duration silence) {
    return S3Client.builder()
        .httpClient(
            UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT_TIMEOUT)
                .socketTimeout(silence)
                .proxyConfiguration(
                    ProxyConfiguration.builder().useEnvironmentVariablesValues(false).build())
                .build())
        .credentialsProvider(StaticCredentialsProvider.create(credentials(location)))
        .region(Region.of(location.region()))
        .endpointOverride(location.endpoint())
        .defaultsMode(DefaultsMode.STANDARD)
        .fipsEnabled(false)
        .dualstackEnabled(false)
        .forcePathStyle(location.pathStyle())
        .disableS3ExpressSessionAuth(true)
        // Many other servers know neither Amazon's newer checksums nor its chunks.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
        .overrideConfiguration(
            ClientOverrideConfiguration.builder()
                .defaultProfileFile(ProfileFile.aggregator().build())
                .scheduledExecutorService(TIMERS)
                .apiCallAttemptTimeout(ATTEMPT_TIMEOUT)
                .retryStrategy(
                    AwsRetryStrategy.standardRetryStrategy().toBuilder()
                        .maxAttempts(ATTEMPTS)
                        .build())
                .build())
        .build();
  }

  private static AwsCredentials credentials(S3Location location) {
    String token = location.token();
    return token == null
        ? AwsBasicCredentials.create(location.keyId(), location.secret())
        : AwsSessionCredentials.create(location.keyId(), location.secret(), token);
  }

  private static ScheduledThreadPoolExecutor timers() {
    var timers =
        new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("s3-timer").daemon().factory());
    timers.setRemoveOnCancelPolicy(true);
    return timers;
  }
}
