package io.massifdb.cluster.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The name server is a future that each test completes when it likes; "" stands for no such name.
class HostLookupTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final AtomicInteger lookups = new AtomicInteger();
  private volatile CompletableFuture<String> answer = new CompletableFuture<>();
  private final HostLookup lookup = new HostLookup(new HostAndPort("n2", 7532), 0, this::resolve);

  private InetAddress[] resolve(String host) throws UnknownHostException {
    lookups.incrementAndGet();
    String address = answer.join();
    if (address.isEmpty()) {
      throw new UnknownHostException(host);
    }
    return new InetAddress[] {InetAddress.ofLiteral(address)};
  }

  private static InetSocketAddress at(String address) {
    return new InetSocketAddress(InetAddress.ofLiteral(address), 7532);
  }

  @AfterEach
  void endTheLookup() {
    answer.complete("");
  }

  @Test
  void theCallerDoesNotWaitForTheNameServer() {
    CompletableFuture<InetSocketAddress> address = lookup.address(LONG);
    assertThat(address).isNotDone();
    answer.complete("127.0.0.2");
    assertThat(address.join()).isEqualTo(at("127.0.0.2"));
  }

  @Test
  void attemptsTimeOutAndShareOneLookup() {
    for (int attempt = 0; attempt < 3; attempt++) {
      Throwable failure = catchThrowable(lookup.address(Duration.ofMillis(10))::join);
      assertThat(ConnectionFailures.ofLookup(failure)).contains("name server does not answer");
    }
    assertThat(lookups).hasValueLessThanOrEqualTo(1);
  }

  @Test
  void anUnknownNameIsReported() {
    answer.complete("");
    assertThat(ConnectionFailures.ofLookup(catchThrowable(lookup.address(LONG)::join)))
        .isEqualTo("the host name is unknown");
  }

  @Test
  void theLastAddressStandsInUntilTheNameLeadsElsewhere() {
    answer.complete("127.0.0.2");
    assertThat(lookup.address(LONG).join()).isEqualTo(at("127.0.0.2"));

    answer = CompletableFuture.completedFuture("");
    assertThat(lookup.address(LONG).join()).isEqualTo(at("127.0.0.2"));
    answer = new CompletableFuture<>();
    assertThat(lookup.address(LONG).join()).isEqualTo(at("127.0.0.2"));

    answer.complete("127.0.0.3");
    InetSocketAddress found;
    do {
      found = lookup.address(LONG).join();
    } while (found.equals(at("127.0.0.2")));
    assertThat(found).isEqualTo(at("127.0.0.3"));
  }
}
