package io.massifdb.backup.archive;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.massifdb.kvapi.admission.Work;
import io.massifdb.kvapi.archive.ArchiveException;
import io.massifdb.kvapi.archive.Destination;
import io.massifdb.kvapi.archive.FileNames;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;

/// A file of a backup whose length and checksum are right. Immutable.
///
/// ```
/// frame:  "MASSIFBK", length of the file (4), header, blocks, SHA-256 of all before (32)
/// header: version (1), content (1), encrypted (1), length of the name (2), name,
///         and if encrypted: the seal's label (36), random bytes (32)
/// block:  plain length (4), stored length (4), the plain bytes deflated and then encrypted
/// ```
///
/// A block of plain length 0 is the last. The frame is the same in all versions, so a reader can
/// tell a newer file from a damaged one. It checks the frame first, and so tells a wrong passphrase
/// from damage too.
final class Envelope {
  static final String MAGIC = "MASSIFBK";
  static final int VERSION = 1;
  static final int HEADER_OFFSET = 12;
  static final int RANDOM_BYTES = 32;
  static final int CHECKSUM_BYTES = 32;
  static final int BLOCK_BYTES = 64 << 10;

  enum Content {
    DOCUMENT(1),
    ENTRIES(2);

    final int code;

    Content(int code) {
      this.code = code;
    }
  }

  private final String name;
  private final byte[] file;
  private final int content;
  private final byte[] label;
  private final int blocksOffset;

  /// Checks the frame and the header of the file that was found under this name.
  Envelope(String name, byte[] file) {
    this.name = name;
    this.file = file;
    checkFrame();
    ByteBuffer header = upToChecksum(HEADER_OFFSET);
    try {
      checkVersion(Byte.toUnsignedInt(header.get()));
      content = header.get();
      boolean encrypted = header.get() != 0;
      checkName(new String(take(header, Short.toUnsignedInt(header.getShort())), US_ASCII));
      label = take(header, encrypted ? Seal.LABEL_BYTES : 0);
      take(header, encrypted ? RANDOM_BYTES : 0);
    } catch (BufferUnderflowException _) {
      throw damaged("it ends within its header");
    }
    blocksOffset = header.position();
  }

  static Envelope fetch(Destination destination, String name) {
    return new Envelope(
        name,
        destination
            .get(name, Destination.FILE_BYTES_MAX)
            .orElseThrow(() -> ArchiveException.missing(destination, name)));
  }

  byte[] label() {
    return label;
  }

  BlockInput open(Content expected, Seal seal) {
    if (content != expected.code) {
      throw damaged("it is another kind of backup file");
    }
    seal.requireLabel(name, label);
    byte[] header = Arrays.copyOfRange(file, HEADER_OFFSET, blocksOffset);
    return new BlockInput(name, upToChecksum(blocksOffset), new BlockCipher(seal, header));
  }

  /// The checksum at the end of a file, in hexadecimal.
  static String statedChecksum(byte[] file) {
    return HexFormat.of().formatHex(file, file.length - CHECKSUM_BYTES, file.length);
  }

  /// Computes the checksum of everything before the checksum field.
  static byte[] checksum(byte[] file) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      int end = file.length - CHECKSUM_BYTES;
      for (int at = 0; at < end; at += BLOCK_BYTES) {
        Work.checkpoint();
        digest.update(file, at, Math.min(BLOCK_BYTES, end - at));
      }
      return digest.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("the JDK lacks SHA-256", e);
    }
  }

  private void checkFrame() {
    if (!MAGIC.startsWith(new String(file, 0, Math.min(file.length, MAGIC.length()), US_ASCII))) {
      throw damaged("it does not begin like a file of a MassifDB backup");
    }
    if (file.length < HEADER_OFFSET + CHECKSUM_BYTES) {
      throw damaged("it has only " + file.length + " bytes");
    }
    long stated = Integer.toUnsignedLong(ByteBuffer.wrap(file).getInt(MAGIC.length()));
    if (stated != file.length) {
      throw damaged("it has %s bytes instead of %s".formatted(file.length, stated));
    }
    if (!HexFormat.of().formatHex(checksum(file)).equals(statedChecksum(file))) {
      throw damaged("its checksum does not match");
    }
  }

  private void checkVersion(int version) {
    if (version != VERSION) {
      throw new ArchiveException(
          ArchiveException.Kind.UNSUPPORTED,
          "backup file \"%s\" has format %s, and this build reads format %s"
              .formatted(name, version, VERSION));
    }
  }

  private void checkName(String written) {
    if (!written.equals(name)) {
      throw damaged(
          FileNames.isFile(written)
              ? "it was written as \"%s\" and then moved".formatted(written)
              : "it was written under another name");
    }
  }

  private ByteBuffer upToChecksum(int from) {
    return ByteBuffer.wrap(file, from, file.length - CHECKSUM_BYTES - from);
  }

  private static byte[] take(ByteBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.get(bytes);
    return bytes;
  }

  private ArchiveException damaged(String how) {
    return ArchiveException.damaged(name, how);
  }
}
