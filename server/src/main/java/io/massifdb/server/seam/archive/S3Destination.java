package io.massifdb.server.seam.archive;

import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.FileNames;
import io.massifdb.kvapi.archive.StoredFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/// A collection below a prefix of a bucket. A file is an object, and is sent in one request.
final class S3Destination implements Destination {
  private static final int PRECONDITION_FAILED = 412;
  private static final int NOT_IMPLEMENTED = 501;

  private final S3Location location;
  private final Duration silence;

  /// Made by the first call, since loading the SDK takes time. Two racing calls may each make one.
  private volatile @Nullable S3Client client;

  /// The result of a read; `content` is null if it is too large.
  private record Body(long bytes, byte @Nullable [] content) {}

  S3Destination(S3Location location, Duration silence) {
    this.location = location;
    this.silence = silence;
  }

  @Override
  public String location() {
    return location.shown();
  }

  @Override
  public void put(String name, byte[] content) {
    PutObjectRequest request = putRequest(name, content).build();
    call("write", name, s3 -> s3.putObject(request, RequestBody.fromBytes(content)));
  }

  /// Reads first, because some servers ignore or reject conditional writes.
  @Override
  public boolean putIfAbsent(String name, byte[] content) {
    Optional<byte[]> found = get(name, FILE_BYTES_MAX);
    if (found.isEmpty()) {
      if (call("write", name, s3 -> create(s3, name, content))) {
        return true;
      }
      found = get(name, FILE_BYTES_MAX);
    }
    return found.isPresent() && Arrays.equals(found.get(), content);
  }

  private boolean create(S3Client s3, String name, byte[] content) {
    try {
      s3.putObject(
          putRequest(name, content).ifNoneMatch("*").build(), RequestBody.fromBytes(content));
    } catch (S3Exception e) {
      switch (e.statusCode()) {
        case PRECONDITION_FAILED -> {
          return false;
        }
        case NOT_IMPLEMENTED ->
            s3.putObject(putRequest(name, content).build(), RequestBody.fromBytes(content));
        default -> throw e;
      }
    }
    return true;
  }

  /// Includes the MD5, so that the server rejects an upload damaged in transit.
  private PutObjectRequest.Builder putRequest(String name, byte[] content) {
    try {
      byte[] md5 = MessageDigest.getInstance("MD5").digest(content);
      return PutObjectRequest.builder()
          .bucket(location.bucket())
          .key(key(name))
          .contentMD5(Base64.getEncoder().encodeToString(md5));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("the JDK lacks MD5", e);
    }
  }

  @Override
  public Optional<byte[]> get(String name, int bytesMax) {
    GetObjectRequest request =
        GetObjectRequest.builder().bucket(location.bucket()).key(key(name)).build();
    Optional<Body> found =
        call(
            "read",
            name,
            s3 -> {
              try {
                return Optional.of(s3.getObject(request, (head, in) -> read(head, in, bytesMax)));
              } catch (NoSuchKeyException _) {
                return Optional.empty();
              }
            });
    return found.map(body -> {
      byte[] content = body.content();
      if (content == null) {
        throw ArchiveException.tooLarge(name, body.bytes(), bytesMax);
      }
      return content;
    });
  }

  /// A connection that breaks within the body must not look like a file that was cut short.
  private static Body read(GetObjectResponse head, AbortableInputStream input, int bytesMax) {
    Long stated = head.contentLength();
    try {
      byte[] content = stated != null && stated > bytesMax ? null : input.readNBytes(bytesMax + 1);
      if (content == null || content.length > bytesMax) {
        input.abort();
        return new Body(Objects.requireNonNullElse(stated, bytesMax + 1L), null);
      }
      if (stated != null && content.length != stated) {
        throw new EOFException("the connection ended within the file");
      }
      return new Body(content.length, content);
    } catch (IOException e) {
      throw RetryableException.create("the download failed", e);
    }
  }

  @Override
  public List<StoredFile> list(String folder) {
    List<StoredFile> files = new ArrayList<>();
    forEachPage(
        folder,
        null,
        page ->
            page.contents().stream()
                .map(it -> new StoredFile(below(location.prefix(), it.key()), it.size()))
                .filter(file -> FileNames.isFile(file.name()))
                .forEach(files::add));
    files.sort(Comparator.comparing(StoredFile::name));
    return files;
  }

  @Override
  public List<String> folders(String folder) {
    String prefix = location.prefix() + FileNames.prefix(folder);
    List<String> names = new ArrayList<>();
    forEachPage(
        folder,
        "/",
        page -> page.commonPrefixes().forEach(it -> names.add(below(prefix, it.prefix()))));
    return names.stream()
        .map(name -> name.replaceFirst("/$", ""))
        .filter(FileNames::isPart)
        .distinct()
        .sorted()
        .toList();
  }

  private void forEachPage(
      String folder, @Nullable String delimiter, Consumer<ListObjectsV2Response> action) {
    ListObjectsV2Request request =
        ListObjectsV2Request.builder()
            .bucket(location.bucket())
            .prefix(location.prefix() + FileNames.prefix(folder))
            .delimiter(delimiter)
            .build();
    call(
        "list",
        folder,
        s3 -> {
          String token = null;
          do {
            ListObjectsV2Response page =
                page(s3, request.toBuilder().continuationToken(token).build());
            action.accept(page);
            token = nextToken(page);
          } while (token != null);
          return true;
        });
  }

  /// Retries itself, because the SDK never retries after status 200. The SDK fails on a truncated
  /// body and treats a missing one as an empty listing, which would hide the newest backups.
  private static ListObjectsV2Response page(S3Client s3, ListObjectsV2Request request) {
    for (int attempts = 0; ; ) {
      try {
        ListObjectsV2Response page = s3.listObjectsV2(request);
        if (!isWhole(page, request)) {
          throw SdkClientException.create("the server sent an incomplete listing");
        }
        return page;
      } catch (SdkClientException | UncheckedIOException e) {
        Integer made = e instanceof SdkClientException counted ? counted.numAttempts() : null;
        attempts += made == null ? 1 : Math.max(1, made);
        if (attempts >= S3Clients.ATTEMPTS || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }

  private static boolean isWhole(ListObjectsV2Response page, ListObjectsV2Request request) {
    String next = nextToken(page);
    if (next != null) {
      return !next.equals(request.continuationToken());
    }
    Boolean truncated = page.isTruncated();
    return truncated != null
        ? !truncated
        : page.name() != null || page.hasContents() || page.hasCommonPrefixes();
  }

  private static @Nullable String nextToken(ListObjectsV2Response page) {
    String token = page.nextContinuationToken();
    return token == null || token.isEmpty() ? null : token;
  }

  private static String below(String prefix, String key) {
    return key.startsWith(prefix) ? key.substring(prefix.length()) : "";
  }

  @Override
  public void delete(String name) {
    String key = key(name);
    call(
        "delete",
        name,
        s3 -> {
          try {
            s3.deleteObject(it -> it.bucket(location.bucket()).key(key));
          } catch (NoSuchKeyException _) {
            // Amazon reports success for a key that is already gone, but Google answers 404.
          }
          return true;
        });
  }

  private String key(String name) {
    return location.prefix() + FileNames.checkFile(name);
  }

  private <T> T call(String verb, String name, Function<S3Client, T> request) {
    try {
      S3Client s3 = client;
      if (s3 == null) {
        s3 = S3Clients.create(location, silence);
        client = s3;
      }
      return request.apply(s3);
    } catch (RuntimeException e) {
      throw S3Failures.explain(location, verb, name, e);
    }
  }
}
