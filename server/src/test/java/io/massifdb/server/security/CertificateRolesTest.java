package io.massifdb.server.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.massifdb.server.security.CertificateRoles.Role;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CertificateRolesTest {
  private record Case(String commonName, String extensions, Role role) {}

  @Test
  void onlyWhatCanServeUnderAHostNameIsANode(@TempDir Path directory) throws Exception {
    TestAuthority authority = new TestAuthority(directory);
    X509Certificate own = TestAuthority.read(authority.issue("c", "own", "").resolve("c.crt"));
    CertificateRoles roles = new CertificateRoles(authority.trust(), own, "db2"::equals);
    assertThat(roles.of(List.of(own))).isEqualTo(Role.NODE);
    for (Case given :
        List.of(
            new Case("any", TestAuthority.NODE, Role.NODE),
            new Case("any", "subjectAltName=DNS:db3", Role.NODE),
            new Case("db2", "", Role.NODE),
            new Case("*.db.example", "", Role.NODE),
            new Case("alice", "", Role.CLIENT),
            new Case("alice", "subjectAltName=email:alice@db.example", Role.CLIENT),
            new Case("db2", TestAuthority.CLIENT, Role.CLIENT),
            new Case("node", "subjectAltName=IP:127.0.0.1\n" + TestAuthority.CLIENT, Role.CLIENT),
            new Case("db2", "nsCertType=client", Role.CLIENT),
            new Case("alice,CN=massif", TestAuthority.CLIENT, Role.CLIENT),
            new Case("massif", TestAuthority.CLIENT, Role.ADMINISTRATOR),
            new Case("massif", "", Role.ADMINISTRATOR))) {
      Path file = authority.issue("c", given.commonName(), given.extensions()).resolve("c.crt");
      List<X509Certificate> chain = List.of(TestAuthority.read(file));
      roles.lookUpName(chain).join();
      assertThat(roles.of(chain)).as("%s", given).isEqualTo(given.role());
    }
  }

  @Test
  @Timeout(30)
  void aSlowNameServerBlocksNoCaller(@TempDir Path directory) throws Exception {
    TestAuthority authority = new TestAuthority(directory);
    X509Certificate own = TestAuthority.read(authority.issue("c", "own", "").resolve("c.crt"));
    List<X509Certificate> chain =
        List.of(TestAuthority.read(authority.issue("c", "db2", "").resolve("c.crt")));
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    CertificateRoles roles = new CertificateRoles(authority.trust(), own, _ -> answer.join());
    CompletableFuture<?> lookup = roles.lookUpName(chain);
    assertThat(roles.of(chain)).isEqualTo(Role.CLIENT);
    assertThat(lookup).isNotDone().isSameAs(roles.lookUpName(chain));
    answer.complete(true);
    lookup.join();
    assertThat(roles.of(chain)).isEqualTo(Role.NODE);
  }
}
