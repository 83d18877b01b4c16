package io.massifdb.rangestore.engine.encrypted;

import io.massifdb.kvapi.encryption.FileKey;
import io.massifdb.kvapi.encryption.KeyRing;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// RocksDB's `EncryptionProvider`, which supplies the header and the cipher of a file while RocksDB
/// opens it. One object serves all engines.
///
/// It knows only the key that [FileRoutes] lends it for one call. So it declines the ways of
/// opening a file that have no route: reopening it, reusing it, and writing at any offset.
final class CipherProvider {
  private static final int CUSTOMIZABLE_METHODS = 19;
  private static final int NAME = 14;
  private static final int GET_PREFIX_LENGTH = 19;
  private static final int CREATE_NEW_PREFIX = 20;
  private static final int ADD_CIPHER = 21;
  private static final int CREATE_CIPHER_STREAM = 22;
  private static final int GET_MARKER = 23;

  /// The pointer to the methods, and the empty `std::vector` of a `Configurable`.
  private static final int OBJECT_WORDS = 4;

  private record Loan(FileKey key, boolean isNew) {}

  private static final ThreadLocal<@Nullable Loan> LOAN = new ThreadLocal<>();

  /// The address of a `std::shared_ptr` without a control block, which never deletes its object.
  static final long SHARED_POINTER = create();

  private CipherProvider() {}

  private static long create() {
    VirtualTable table =
        new VirtualTable(
            VirtualTable.exported("_ZTVN7rocksdb12CustomizableE"),
            CUSTOMIZABLE_METHODS,
            GET_MARKER + 1 - CUSTOMIZABLE_METHODS);
    table.setConstant(NAME, Native.newCString("MassifDB"));
    table.setConstant(GET_PREFIX_LENGTH, KeyRing.HEADER_BYTES);
    table.setMethod(CREATE_NEW_PREFIX, (status, _, _, prefix, _, _) -> writeHeader(status, prefix));
    table.setMethod(ADD_CIPHER, (status, _, _, _, _, _) -> VirtualTable.decline(status));
    table.setMethod(
        CREATE_CIPHER_STREAM,
        (status, _, _, _, prefix, result) -> createStream(status, prefix, result));
    table.set(GET_MARKER, Native.symbol("_ZNK7rocksdb18EncryptionProvider9GetMarkerB5cxx11Ev"));
    long object = Native.permanent(OBJECT_WORDS);
    Native.setWord(object, table.pointer());
    long pointer = Native.permanent(2);
    Native.setWord(pointer, object);
    return pointer;
  }

  /// Runs a call of RocksDB that opens one file with this key.
  static void lend(FileKey key, boolean isNew, Runnable opening) {
    try {
      LOAN.set(new Loan(key, isNew));
      opening.run();
    } finally {
      LOAN.remove();
    }
  }

  private static void writeHeader(long status, long prefix) {
    Loan loan = LOAN.get();
    if (loan == null || !loan.isNew()) {
      VirtualTable.decline(status);
      return;
    }
    Native.write(prefix, loan.key().header());
    VirtualTable.succeed(status);
  }

  /// @param result the address of an empty `std::unique_ptr`
  private static void createStream(long status, long prefix, long result) {
    Loan loan = LOAN.get();
    if (loan == null) {
      VirtualTable.decline(status);
      return;
    }
    if (!Arrays.equals(Native.slice(prefix), loan.key().header())) {
      throw new IllegalStateException("a file was replaced while RocksDB opened it");
    }
    Native.setWord(result, CipherStreams.create(loan.key(), loan.isNew()));
    VirtualTable.succeed(status);
  }
}
