package io.massifdb.server.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The files of `massif cert`; [StartingTest] runs nodes with them.
class CertCommandTest {
  @TempDir Path folder;

  private Massif cert(String line) {
    return new Massif(folder, "cert " + line);
  }

  @BeforeEach
  void authority() {
    cert("create-ca --certs @c").succeeds();
  }

  @Test
  void keysArePrivateAndListed() throws IOException {
    cert("create-node db1.example 10.0.0.1 ::1 --certs @c --out @n").succeeds();
    cert("create-client --certs @c --out @n").succeeds();
    for (String key : new String[] {"c/ca.key", "n/node.key", "n/client.massif.key"}) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(key))))
          .isEqualTo("rw-------");
    }
    assertThat(folder.resolve("n/ca.key")).doesNotExist();
    assertThat(cert("list --certs @n").succeeds())
        .containsPattern("ca.crt .* CN=MassifDB CA \\w+ +ok")
        .containsPattern("client.massif.crt .* CN=massif +ok")
        .containsPattern("node.crt .* db1.example,10.0.0.1,0:0:0:0:0:0:0:1 +ok");
  }

  @Test
  void aKeyIsReplacedOnlyOnRequest() throws IOException {
    cert("create-node a --certs @c").succeeds();
    String before = Files.readString(folder.resolve("c/node.key"));
    assertThat(cert("create-ca --certs @c").fails(1)).contains("ca.key exists already");
    assertThat(cert("create-node b --certs @c").fails(1)).contains("node.key exists already");
    assertThat(folder.resolve("c/node.key")).hasContent(before);
    cert("create-node b --certs @c --overwrite").succeeds();
    assertThat(Files.readString(folder.resolve("c/node.key"))).isNotEqualTo(before);

    cert("create-ca --certs @c --overwrite").succeeds();
    Massif list = cert("list --certs @c");
    list.fails(1);
    assertThat(list.out.toString()).contains("node.crt is not signed by the authority in");
  }

  @Test
  void aRenewalKeepsTheNamesAndARevocationIsListed() throws IOException {
    cert("create-node db1.example 10.0.0.1 --certs @c --out @n").succeeds();
    String key = Files.readString(folder.resolve("n/node.key"));
    String serial = cert("renew @n/node.crt --certs @c").succeeds().replaceAll("(?s).*l |\\s", "");
    assertThat(Files.readString(folder.resolve("n/node.key"))).isNotEqualTo(key);
    assertThat(cert("list --certs @n").succeeds()).containsPattern("db1.example,10.0.0.1 +ok");
    assertThat(cert("revoke --certs @c --serial " + serial).succeeds()).contains("is revoked");
    assertThat(cert("revoke --certs @c --serial " + serial).succeeds()).contains("revoked before");
    cert("revoke @n/node.crt --certs @c").succeeds();
    assertThat(cert("list --serials --certs @c").succeeds())
        .containsPattern(serial + " .* revoked at");

    Files.copy(folder.resolve("c/ca.crl"), folder.resolve("n/ca.crl"));
    Massif list = cert("list --certs @n");
    list.fails(1);
    assertThat(list.out.toString()).contains("node.crt was revoked at");
    assertThat(new Massif(folder, "start --data @d --certs @n" + Massif.FREE_PORTS).fails(2))
        .contains("node.crt was revoked at");

    Files.writeString(folder.resolve("c/ca.crl"), "damaged");
    assertThat(cert("revoke --certs @c --serial 01").fails(1)).contains("no whole revocation list");
    assertThat(folder.resolve("c/ca.crl")).hasContent("damaged");
  }

  @Test
  void aRotationKeepsTheRevocationsOfTheEarlierAuthorityUntilItIsRetired() {
    cert("create-client --certs @c").succeeds();
    cert("create-node a --certs @c --out @n").succeeds();
    assertThat(cert("retire-ca --certs @c").fails(1)).contains("no earlier authority");
    cert("rotate-ca --certs @c").succeeds();
    assertThat(cert("rotate-ca --certs @c").fails(1)).contains("finish the last rotation");
    cert("revoke @n/node.crt --certs @c").succeeds();
    assertThat(cert("list --serials --certs @c").succeeds())
        .contains("revoked at", "revokes nothing", "ok, signed by CN=MassifDB CA");
    assertThat(cert("retire-ca --certs @c").fails(1))
        .contains("client.massif.crt is signed by the earlier authority");
    cert("renew @c/client.massif.crt --certs @c").succeeds();
    cert("retire-ca --certs @c").succeeds();
    assertThat(cert("list --serials --certs @c").succeeds())
        .containsOnlyOnce("ca.crt")
        .doesNotContain("revoked at");
    assertThat(folder.resolve("c/ca.key.old")).doesNotExist();
    for (String command : new String[] {"renew", "revoke"}) {
      assertThat(cert(command + " @n/node.crt --certs @c").fails(1)).contains("is not signed with");
      assertThat(cert(command + " @c/ca.crt --certs @c").fails(1)).contains("is an authority");
    }
    assertThat(cert("revoke --certs @c").fails(2)).contains("--serial");
    assertThat(cert("revoke --certs @c --serial xyz").fails(2)).contains("no serial number");
  }

  @Test
  void mistakes() {
    assertThat(cert("create-node a --certs @none").fails(1)).contains("`massif cert create-ca`");
    assertThat(cert("create-node a:7532 --certs @c").fails(2)).contains("leave out any port");
    assertThat(cert("create-node 0.0.0.0 --certs @c").fails(2)).contains("is no host name");
    assertThat(cert("create-client ../x --certs @c").fails(2)).contains("is no name");
    cert("create-ca --certs @o --ca-key @safe/key --lifetime 2d").succeeds();
    assertThat(cert("create-client --certs @o").fails(1)).contains("with --ca-key");
    assertThat(cert("create-client --certs @c --ca-key @safe/key").fails(1))
        .contains("is not the key of");
    assertThat(cert("create-client --certs @c --out @o").fails(1)).contains("ca.crt exists");
    assertThat(cert("create-client --certs @o --ca-key @safe/key").succeeds())
        .contains("the lifetime is cut short");
  }
}
