package io.massifdb.server.security.encryption;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.WrappingKey;
import io.massifdb.testkit.SeededRandom;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeySourceTest {
  private static final String HEX = "f3a1".repeat(15) + "0d0a";
  private static final byte[] KEY = HexFormat.of().parseHex(HEX);
  private static final long ID = new WrappingKey(KEY).id();

  private final Path folder;

  KeySourceTest(@TempDir Path folder) {
    this.folder = folder;
  }

  private List<WrappingKey> read(byte[] content) throws IOException {
    return KeySource.file(Files.write(folder.resolve("store key"), content)).keys();
  }

  @Test
  void filesAreReadAsPeopleSaveThem() throws IOException {
    for (byte[] content :
        List.of(
            KEY,
            HEX.getBytes(UTF_8),
            (HEX.toUpperCase(Locale.ROOT) + "\n").getBytes(UTF_8),
            ("\uFEFF" + HEX + "\r\n\r\n").getBytes(UTF_8),
            ("\uFEFF" + HEX + "\r\n").getBytes(UTF_16LE),
            ("# of May\n  " + Base64.getEncoder().encodeToString(KEY) + " \n").getBytes(UTF_8))) {
      assertThat(read(content)).extracting(WrappingKey::id).containsExactly(ID);
      // The manual's rotation appends the old file to a generated one.
      byte[] next = HexFormat.of().parseHex("ab".repeat(32));
      var joined = new ByteArrayOutputStream();
      joined.write(KeyText.encode(next));
      joined.write(content);
      assertThat(read(joined.toByteArray()))
          .extracting(WrappingKey::id)
          .containsExactly(new WrappingKey(next).id(), ID);
    }
    assertThat(read((HEX + "\n\uFEFF" + "ab".repeat(32)).getBytes(UTF_8))).hasSize(2);
  }

  @Test
  void whatIsNoKeyIsRefusedAndNotQuoted() {
    for (String content :
        List.of("", "\n", HEX.substring(1), HEX.substring(32), HEX + "\nf3a1", HEX.repeat(2000))) {
      assertThatThrownBy(() -> read(content.getBytes(UTF_8)))
          .isInstanceOf(EncryptionException.class)
          .hasMessageNotContaining("f3a1");
    }
    assertThatThrownBy(() -> KeySource.file(Path.of(HEX))).hasMessageNotContaining("f3a1");
    assertThatThrownBy(() -> KeySource.command(HEX).keys()).hasMessageNotContaining("f3a1");
  }

  @Test
  void aGeneratedKeyIsPrivateAndNeverOverwritten() throws IOException {
    Path file = folder.resolve("key");
    long id = KeySource.generate(file, new SeededRandom(1)).id();
    assertThatThrownBy(() -> KeySource.generate(file, new SeededRandom(2)))
        .hasMessageContaining("exists already");
    assertThat(KeySource.file(file).keys().getFirst().id()).isEqualTo(id);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void aCommandGetsItsWordsWithoutAShell() throws IOException {
    Path file = Files.writeString(folder.resolve("a $key; b"), HEX);
    assertThat(KeySource.command(" cat  '" + file + "' ").keys().getFirst().id()).isEqualTo(ID);
    for (String line : List.of("", "cat a | cat", "cat $KEY", "cat ~/key", "cat 'a")) {
      assertThatThrownBy(() -> KeySource.command(line))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void aCommandThatFailsGivesNoKey() {
    assertThatThrownBy(() -> KeySource.command("sh -c 'echo " + HEX + "; exit 3'").keys())
        .hasMessageContaining("exit code 3")
        .hasMessageNotContaining("f3a1");
    assertThatThrownBy(() -> KeySource.command("cat").keys()).hasMessageContaining("holds no key");
    assertThatThrownBy(() -> KeySource.command("yes").keys()).hasMessageContaining("too long");
    assertThatThrownBy(() -> KeySource.command(folder + "/absent").keys())
        .hasMessageContaining("does not exist");
    assertThatThrownBy(() -> KeySource.command("sleep 60", Duration.ofMillis(100)).keys())
        .hasMessageContaining("did not end");
  }
}
