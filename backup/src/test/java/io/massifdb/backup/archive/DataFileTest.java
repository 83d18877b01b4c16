package io.massifdb.backup.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.management.ThreadMXBean;
import io.massifdb.kvapi.Key;
import io.massifdb.kvapi.Timestamp;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.ArchiveException.Kind;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.testkit.SeededRandom;
import io.massifdb.testkit.SimulatedDestinations;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataFileTest {
  private static final String NAME = "data/1.mbk";
  private static final Seal ENCRYPTED = Seal.create("caf\u00e9", new SeededRandom(1), 10);

  private final SeededRandom random = new SeededRandom(2);
  private final SimulatedDestinations storage = new SimulatedDestinations();
  private final Destination destination = storage.open("sim://c");

  static Stream<Seal> seals() {
    return Stream.of(Seal.NONE, ENCRYPTED);
  }

  @ParameterizedTest
  @MethodSource("seals")
  void entriesComeBackAsWritten(Seal seal) {
    List<DataEntry> entries = new ArrayList<>();
    entries.add(new DataEntry(Key.MIN, Timestamp.MAX, new byte[0]));
    for (int i = 0; i < 3_000; i++) {
      byte[] value = new byte[i % 1_000 == 7 ? 200_000 : random.nextInt(100)];
      random.nextBytes(value);
      Timestamp at = new Timestamp(random.nextLong() >>> 1);
      entries.add(new DataEntry(key(i / 3), at, i % 5 == 0 ? null : value));
    }
    DataFile file = write(NAME, seal, entries);

    assertThat(DataFile.decode(file.encode())).isEqualTo(file);
    assertThat(file.last()).isEqualTo(key(999));
    assertThat(text(read(file, Seal.decode(seal.encode())))).isEqualTo(text(entries));
  }

  @Test
  void rowsAreCompressed() {
    DataFile file = write(NAME, Seal.NONE, rows(10_000));
    assertThat((long) file.bytes()).isLessThan(file.plainBytes() / 4);
  }

  @Test
  void keysMustNotDescend() {
    assertThatThrownBy(() -> write(NAME, Seal.NONE, rows(2).reversed()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @MethodSource("seals")
  void everyFlippedBitAndEveryCutIsDamage(Seal seal) {
    DataFile file = write(NAME, seal, rows(3));
    byte[] sound = stored(NAME);
    for (int bit = 0; bit < sound.length * Byte.SIZE; bit++) {
      destination.put(NAME, sound);
      storage.flipBit("sim://c", NAME, bit);
      assertRefused(Kind.DAMAGED, NAME, () -> DataFileReader.open(destination, file, seal));
    }
    for (int length = 0; length < sound.length + 3; length++) {
      destination.put(NAME, Arrays.copyOf(sound, length));
      if (length != sound.length) {
        assertRefused(Kind.DAMAGED, NAME, () -> DataFileReader.open(destination, file, seal));
        assertRefused(
            Kind.DAMAGED, NAME, () -> DataFiles.requireAll(destination, "", List.of(file)));
      }
    }
  }

  @Test
  void missingSwappedAndReplacedFilesAreNamed() {
    DataFile file = write(NAME, Seal.NONE, rows(3));
    write("data/2.mbk", Seal.NONE, rows(3));
    DataFiles.requireAll(destination, "data", List.of(file));

    destination.put(NAME, stored("data/2.mbk"));
    assertRefused(Kind.DAMAGED, "written as \"data/2.mbk\"", () -> read(file, Seal.NONE));
    write(NAME, Seal.NONE, rows(2));
    assertRefused(Kind.DAMAGED, "not the file that the manifest", () -> read(file, Seal.NONE));
    destination.delete(NAME);
    assertRefused(Kind.MISSING, NAME, () -> read(file, Seal.NONE));
    assertRefused(Kind.MISSING, NAME, () -> DataFiles.requireAll(destination, "", List.of(file)));
  }

  @Test
  void aWrongPassphraseIsToldFromDamage() {
    byte[] content = "the catalog".getBytes(ISO_8859_1);
    Documents.write(destination, "m.mbk", ENCRYPTED, content, random);
    Documents.write(destination, "plain.mbk", Seal.NONE, content, random);

    Seal found = Seal.of(destination, "m.mbk", "cafe\u0301");
    assertThat(Documents.require(destination, "m.mbk", found)).isEqualTo(content);
    assertRefused(Kind.WRONG_PASSPHRASE, "not the one", () -> Seal.of(destination, "m.mbk", "x"));
    assertRefused(Kind.WRONG_PASSPHRASE, "is encrypted", () -> Seal.of(destination, "m.mbk", null));
    assertRefused(
        Kind.WRONG_PASSPHRASE, "not encrypted", () -> Seal.of(destination, "plain.mbk", "x"));
    assertRefused(
        Kind.DAMAGED, "not encrypted", () -> Documents.require(destination, "plain.mbk", found));
    storage.flipBit("sim://c", "m.mbk", 30 * Byte.SIZE);
    assertRefused(Kind.DAMAGED, "checksum", () -> Seal.of(destination, "m.mbk", "caf\u00e9"));
  }

  @Test
  void aFileThatIsWrittenAgainHasAnotherKey() {
    byte[] content = new byte[1_000];
    random.nextBytes(content);
    assertThat(Documents.writeIfAbsent(destination, NAME, ENCRYPTED, content, random)).isTrue();
    assertThat(Documents.writeIfAbsent(destination, NAME, ENCRYPTED, content, random)).isTrue();
    assertThat(Documents.writeIfAbsent(destination, NAME, ENCRYPTED, new byte[1], random))
        .isFalse();
    String first = new String(stored(NAME), ISO_8859_1);
    Documents.write(destination, NAME, ENCRYPTED, content, random);

    assertThat(first).doesNotContain(new String(content, 500, 16, ISO_8859_1));
    assertThat(first).doesNotContain(new String(stored(NAME), 500, 16, ISO_8859_1));
  }

  /// Whoever can write to the storage can also make the checksum fit.
  @ParameterizedTest
  @MethodSource("seals")
  void changesBehindARightChecksumGiveAnErrorAndNoCrash(Seal seal) {
    DataFile file = write(NAME, seal, rows(20));
    byte[] sound = stored(NAME);
    int end = sound.length - Envelope.CHECKSUM_BYTES;
    for (int bit = Envelope.HEADER_OFFSET * Byte.SIZE; bit < end * Byte.SIZE; bit++) {
      byte[] changed = sound.clone();
      changed[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      DataFile forged = forge(file, changed);
      Throwable failure = catchThrowableOfType(Throwable.class, () -> read(forged, seal));
      if (seal.isEncrypted() || failure != null) {
        assertThat(failure).isInstanceOf(ArchiveException.class).hasMessageContaining(NAME);
      }
    }
  }

  @Test
  void aNewerFormatIsNotCalledDamage() {
    DataFile file = write(NAME, Seal.NONE, rows(1));
    byte[] newer = stored(NAME);
    newer[Envelope.HEADER_OFFSET] = 2;
    assertRefused(Kind.UNSUPPORTED, "format 2", () -> read(forge(file, newer), Seal.NONE));
  }

  @Test
  void statedLengthsAndIterationsAreNotBelieved() {
    BlockOutput output = new BlockOutput(NAME, Envelope.Content.DOCUMENT, Seal.NONE, random);
    output.writeNumber(Destination.FILE_BYTES_MAX);
    destination.put(NAME, output.finish());
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertRefused(Kind.DAMAGED, "ends early", () -> Documents.read(destination, NAME, Seal.NONE));
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(16 << 20);

    DataFile file = write(NAME, ENCRYPTED, rows(1));
    byte[] slow = stored(NAME);
    ByteBuffer.wrap(slow).putInt(Envelope.HEADER_OFFSET + 5 + NAME.length(), Integer.MAX_VALUE);
    forge(file, slow);
    assertRefused(Kind.DAMAGED, "iterations", () -> Seal.of(destination, NAME, "x"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"../a/1.mbk", "/etc/1.mbk", "d/../1.mbk", "data\\1.mbk", "data/1.key"})
  void aManifestCannotNameAFileElsewhere(String name) {
    String encoded = new String(write(NAME, Seal.NONE, rows(1)).encode(), ISO_8859_1);
    byte[] changed = encoded.replace(NAME, name).getBytes(ISO_8859_1);
    assertRefused(Kind.INVALID, "not the name", () -> DataFile.decode(changed));
  }

  @Test
  void aDescriptionThatIsCutShortIsDamage() {
    byte[] encoded = write(NAME, Seal.NONE, rows(1)).encode();
    for (int length = 0; length < encoded.length; length++) {
      byte[] cut = Arrays.copyOf(encoded, length);
      assertRefused(Kind.DAMAGED, "malformed", () -> DataFile.decode(cut));
    }
  }

  private DataFile forge(DataFile file, byte[] changed) {
    ByteBuffer.wrap(changed).put(changed.length - 32, Envelope.checksum(changed));
    destination.put(NAME, changed);
    String sha256 = Envelope.statedChecksum(changed);
    return new DataFile(NAME, file.bytes(), sha256, file.entries(), 0, file.first(), file.last());
  }

  private static void assertRefused(Kind kind, String text, Runnable action) {
    ArchiveException failure = catchThrowableOfType(ArchiveException.class, action::run);
    assertThat(failure).hasMessageContaining(text);
    assertThat(failure.kind()).as(failure.message()).isEqualTo(kind);
  }

  private byte[] stored(String name) {
    return destination.get(name, Destination.FILE_BYTES_MAX).orElseThrow();
  }

  private DataFile write(String name, Seal seal, List<DataEntry> entries) {
    DataFileWriter writer = new DataFileWriter(name, seal, random);
    entries.forEach(entry -> writer.add(entry.key(), entry.timestamp(), entry.value()));
    return writer.finish(destination);
  }

  private List<DataEntry> read(DataFile file, Seal seal) {
    DataFileReader reader = DataFileReader.open(destination, file, seal);
    return Stream.generate(reader::next).takeWhile(entry -> entry != null).toList();
  }

  private static List<DataEntry> rows(int count) {
    return Stream.iterate(0, i -> i + 1)
        .limit(count)
        .map(i ->
            new DataEntry(key(i), Timestamp.ofMillis(i), ("account " + i).getBytes(ISO_8859_1)))
        .toList();
  }

  private static Key key(int number) {
    return new Key(ByteBuffer.allocate(12).putInt(7).putLong(number).array());
  }

  private static List<String> text(List<DataEntry> entries) {
    return entries.stream()
        .map(it ->
            it.key()
                + "@"
                + it.timestamp()
                + (it.isDeletion() ? " deleted" : "=" + HexFormat.of().formatHex(it.value())))
        .toList();
  }
}
