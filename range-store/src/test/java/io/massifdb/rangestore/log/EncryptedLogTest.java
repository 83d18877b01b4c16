package io.massifdb.rangestore.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.massifdb.kvapi.RangeId;
import io.massifdb.kvapi.encryption.EncryptedDisk;
import io.massifdb.kvapi.encryption.EncryptionException;
import io.massifdb.kvapi.encryption.FileKey;
import io.massifdb.kvapi.encryption.KeyRing;
import io.massifdb.kvapi.seam.Disk;
import io.massifdb.raft.Entry;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDisk;
import io.massifdb.testkit.SimulatedScheduler;
import io.massifdb.testkit.Timeline;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/// The Raft log on an [EncryptedDisk].
class EncryptedLogTest {
  private static final RangeId RANGE = new RangeId(1);
  private static final LogSettings TINY = new LogSettings(4096, 1024, 1024, 3, 2);
  private static final String FIRST_SEGMENT = "raft/0000000000000000.log";

  private final SeededRandom random = new SeededRandom(42);
  private final Timeline timeline = new Timeline(random.split("timeline"));
  private final SimulatedDisk disk = new SimulatedDisk();
  private final KeyRing ring = KeyRing.generate(random.split("keys"));
  private SimulatedScheduler scheduler = new SimulatedScheduler(timeline, "n1");
  private boolean failed;

  private RaftLogStore open(KeyRing keys) throws IOException {
    failed = false;
    scheduler = new SimulatedScheduler(timeline, "n1");
    return RaftLogStore.open(
        EncryptedDisk.over(disk, keys), "raft", TINY, scheduler, (_, _) -> failed = true);
  }

  private static Entry entry(long index) {
    return Entry.normal(1, index, ("planted " + index).repeat(60).getBytes(ISO_8859_1));
  }

  private boolean append(RaftLogStore store, long index) {
    boolean[] done = {false};
    store.append(
        List.of(
            new RaftLogStore.Append(
                RANGE, null, List.of(entry(index)), true, () -> done[0] = true)));
    return timeline.runUntil(() -> done[0] || failed, Duration.ofSeconds(1)) && done[0];
  }

  /// Leaves a last segment without a seal.
  private void writeAndKill(int entries) throws IOException {
    RaftLogStore store = open(ring);
    store.create(RANGE, 1, 0, 0);
    for (int index = 1; index <= entries; index++) {
      assertThat(append(store, index)).isTrue();
    }
    scheduler.kill();
  }

  /// The process dies at a random call of the disk, also during recovery, with or without the
  /// machine. An observer takes an image of the disk before every call.
  @Test
  void crashesLoseNothingAndNoKeyEncryptsAnOffsetTwice() throws IOException {
    writeAndKill(1);
    Observer observer = new Observer();
    long acknowledged = 1;
    for (int life = 0; life < 300; life++) {
      int[] calls = {1 + random.nextInt(random.chance(0.3) ? 15 : 70)};
      disk.beforeCall(() -> {
        observer.look();
        if (--calls[0] <= 0) {
          throw new Killed();
        }
      });
      try {
        RaftLogStore store = open(ring);
        GroupLog log = store.group(RANGE).orElseThrow();
        assertThat(log.lastIndex()).isBetween(acknowledged, acknowledged + 1);
        for (Entry found : log.entries(log.firstIndex(), log.lastIndex() + 1, Long.MAX_VALUE)) {
          assertThat(found).isEqualTo(entry(found.index()));
        }
        // What a killed process left in the page cache is durable once the log has opened.
        acknowledged = log.lastIndex();
        while (append(store, acknowledged + 1)) {
          acknowledged++;
          store.truncate(RANGE, acknowledged - 1, 1, () -> store.finishTruncation(RANGE));
        }
      } catch (Killed _) {
        // The next life recovers.
      }
      scheduler.kill();
      if (random.chance(0.7)) {
        disk.crash(random);
      }
    }
    assertThat(acknowledged).isGreaterThan(500);
    assertThat(observer.sawSpare).isTrue();
    assertThat(observer.faults).isZero();
  }

  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /// Compares images of the files that have the same header, and so the same key.
  private final class Observer {
    private final Map<String, byte[]> written = new HashMap<>();
    private final Map<String, byte[]> inherited = new HashMap<>();
    boolean sawSpare;
    int faults;

    void look() {
      for (String name : disk.list("raft")) {
        sawSpare |= name.startsWith("spare-");
        try {
          compare(Arrays.copyOf(disk.read("raft/" + name), 8192));
        } catch (IOException e) {
          throw new AssertionError(e);
        }
      }
    }

    /// A byte may change once from what the file held when it got its key, and back in a crash.
    private void compare(byte[] image) {
      String text = new String(image, ISO_8859_1);
      faults += text.contains("planted") ? 1 : 0;
      if (KeyRing.isEncrypted(image)) {
        String header = text.substring(0, KeyRing.HEADER_BYTES);
        byte[] first = inherited.computeIfAbsent(header, _ -> image);
        byte[] seen = written.computeIfAbsent(header, _ -> image.clone());
        for (int at = 0; at < image.length; at++) {
          if (image[at] != first[at]) {
            faults += seen[at] != first[at] && seen[at] != image[at] ? 1 : 0;
            seen[at] = image[at];
          }
        }
      }
    }
  }

  @Test
  void aWrongKeyIsNotATornTail() throws IOException {
    writeAndKill(2);
    byte[] before = disk.read(FIRST_SEGMENT);
    assertThatThrownBy(() -> open(KeyRing.generate(random)))
        .isInstanceOf(EncryptionException.class)
        .hasMessageContaining("does not have");
    assertThat(disk.read(FIRST_SEGMENT)).isEqualTo(before);
  }

  @Test
  void aDamagedHeaderIsNotATornTail() throws IOException {
    writeAndKill(2);
    for (int offset = 0; offset < KeyRing.HEADER_BYTES; offset++) {
      disk.flipBit(FIRST_SEGMENT, offset);
      assertThatThrownBy(() -> open(ring)).hasMessageContaining("header of " + FIRST_SEGMENT);
      disk.flipBit(FIRST_SEGMENT, offset);
    }
  }

  @Test
  void damageBeforeTheLastBatchIsNotATornTail() throws IOException {
    writeAndKill(3);
    disk.flipBit(FIRST_SEGMENT, 500);
    assertThatThrownBy(() -> open(ring)).isInstanceOf(LogCorruption.class);
  }

  @Test
  void anOpenFileCannotBeOverwritten() throws IOException {
    try (Disk.AppendFile file = EncryptedDisk.over(disk, ring).create("spill/1", 0)) {
      file.write(0, ByteBuffer.allocate(10));
      assertThatThrownBy(() -> file.write(9, ByteBuffer.allocate(1)))
          .hasMessageContaining("cannot be overwritten");
    }
  }

  @Test
  void piecesAtAnyOffsetAreOneStreamOfAesCtr() throws Exception {
    byte[] plain = new byte[700_001];
    random.nextBytes(plain);
    Disk encrypted = EncryptedDisk.over(disk, ring);
    try (Disk.AppendFile file = encrypted.create("spill/1", 0)) {
      int at = 0;
      for (int end : new int[] {1, 17, 17, 4113, 600_000, plain.length}) {
        file.write(at, ByteBuffer.wrap(plain, at, end - at));
        at = end;
      }
      assertThat(file.read(33, 9000)).isEqualTo(Arrays.copyOfRange(plain, 33, 9033));
    }
    assertThat(encrypted.read("spill/1", 700_000, 9)).containsExactly(plain[700_000]);
    byte[] stored = disk.read("spill/1");
    FileKey key = ring.open(stored, "spill/1");
    Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(key.secret(), "AES"),
        new IvParameterSpec(new byte[16]));
    assertThat(cipher.doFinal(stored, KeyRing.HEADER_BYTES, plain.length)).isEqualTo(plain);
  }
}
