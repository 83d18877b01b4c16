package io.massifdb.pgwire;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// Digests of what a client was sent during its open transaction. When the transaction is repeated
/// (R19), its new output is compared with them instead of being sent, until it has *caught up* or
/// has *diverged*. A transaction can be repeated only while this records. Confined to the session's
/// thread.
public final class SentOutput {
  /// Beyond this, computing digests would slow down a large result for little gain.
  private static final long BYTES_MAX = 16 << 20;

  /// What one digest counts against the limit, so that the limit bounds their memory too.
  private static final int DIGEST_BYTES = 128;

  // A notice may overtake results that are held back, so the two are compared separately.
  private final Channel results = new Channel();
  private final Channel notices = new Channel();

  /// The latest ParameterStatus of each name among the messages that a repeat has not sent. They
  /// describe the session and are no results, so they may differ.
  private final Map<String, byte[]> statuses = new LinkedHashMap<>();

  private State state = State.OFF;
  private long bytes;
  private long sends;
  private boolean noticesMayDiffer;
  private BooleanSupplier confirmation = () -> true;

  private enum State {
    OFF,
    RECORDING,
    COMPARING,
    DIVERGED
  }

  SentOutput() {}

  /// Whether all that the client has been sent in this transaction is known.
  public boolean isComplete() {
    return state == State.RECORDING || state == State.COMPARING;
  }

  /// Whether a repeat runs and has not caught up, so that nothing reaches the client.
  public boolean isWithheld() {
    return state == State.COMPARING || state == State.DIVERGED;
  }

  boolean hasDiverged() {
    return state == State.DIVERGED;
  }

  /// Grows whenever recorded output leaves for the client.
  public long sends() {
    return sends;
  }

  /// Gives up the record, because the transaction has ended or cannot be repeated. A repeat that
  /// has not caught up then counts as diverged.
  public void stop() {
    state = isWithheld() ? State.DIVERGED : State.OFF;
    results.clear();
    notices.clear();
  }

  // ---- recording

  void begin() {
    stop();
    state = State.RECORDING;
    bytes = 0;
  }

  /// Records whole messages that are about to be sent.
  void record(byte[] messages, int length) {
    if (state != State.RECORDING) {
      return;
    }
    bytes += length + DIGEST_BYTES;
    if (bytes > BYTES_MAX) {
      stop();
      return;
    }
    for (int at = 0, size; at < length; at += size) {
      size = MessageWriter.lengthAt(messages, at);
      if (messages[at] == 'N') {
        bytes += DIGEST_BYTES;
        notices.add(messages, at, size);
        notices.seal();
      } else if (messages[at] != 'S') {
        results.add(messages, at, size);
      }
    }
    results.seal();
    sends++;
  }

  // ---- comparing

  void beginComparing(SessionPort.Repeat repeat) {
    state = State.COMPARING;
    noticesMayDiffer = repeat.noticesMayDiffer();
    confirmation = repeat.confirmation();
    results.rewind();
    notices.rewind();
    catchUpIfDone();
  }

  /// Compares the next message of a repeat. Returns false if the client has not had such a message
  /// yet, so that the caller must keep it.
  boolean take(byte[] messages, int at, int size) {
    if (messages[at] == 'S' || state == State.DIVERGED) {
      keepIfStatus(messages, at, size);
      return true;
    }
    boolean isNotice = messages[at] == 'N';
    Channel channel = isNotice ? notices : results;
    if (channel.isExhausted()) {
      return false;
    }
    boolean equal = channel.matches(messages, at, size);
    if (!equal && !(isNotice && noticesMayDiffer)) {
      stop();
      return true;
    }
    if (!equal) {
      notices.forgetRest();
    }
    catchUpIfDone();
    return equal;
  }

  /// Ends the comparison, because the repeat can go no further without the client noticing.
  void requireCaughtUp() {
    if (state == State.COMPARING && noticesMayDiffer) {
      notices.forgetRest();
      catchUpIfDone();
    }
    if (state == State.COMPARING) {
      stop();
    }
  }

  private void catchUpIfDone() {
    if (results.isExhausted() && notices.isExhausted()) {
      state = confirmation.getAsBoolean() ? State.RECORDING : State.DIVERGED;
    }
  }

  /// Lets output reach the client again after a repeat has failed.
  void abandon() {
    state = State.OFF;
    stop();
  }

  void keepIfStatus(byte[] messages, int at, int size) {
    if (messages[at] == 'S') {
      String fields = new String(messages, at + 5, size - 5, StandardCharsets.ISO_8859_1);
      statuses.put(
          fields.substring(0, fields.indexOf('\0')), Arrays.copyOfRange(messages, at, at + size));
    }
  }

  boolean hasStatuses() {
    return !statuses.isEmpty();
  }

  /// Returns and forgets the ParameterStatus messages that the client is owed.
  byte[] takeStatuses() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    statuses.values().forEach(all::writeBytes);
    statuses.clear();
    return all.toByteArray();
  }

  /// A sequence of messages, with one digest for each group of them that was sent together.
  private static final class Channel {
    private final MessageDigest digest = sha256();
    private final List<Group> groups = new ArrayList<>();

    /// The number of groups that were recorded or, during a repeat, found equal.
    private int done;

    private int messages;

    /// How many of those messages are ReadyForQuery, and whether the last one is.
    private int readies;

    private boolean isReady;

    /// @param readiesAtEnd the number of ReadyForQuery messages if the last message is one; else -1
    private record Group(int messages, int readiesAtEnd, byte[] digest) {}

    private static MessageDigest sha256() {
      try {
        return MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new AssertionError(e);
      }
    }

    void add(byte[] buffer, int at, int size) {
      digest.update(buffer, at, size);
      isReady = buffer[at] == 'Z';
      readies = (messages == 0 ? 0 : readies) + (isReady ? 1 : 0);
      messages++;
    }

    void seal() {
      if (messages > 0) {
        groups.add(new Group(messages, isReady ? readies : -1, digest.digest()));
        done++;
        messages = 0;
      }
    }

    /// Returns false if the message completes a group that differs.
    boolean matches(byte[] buffer, int at, int size) {
      add(buffer, at, size);
      Group expected = groups.get(done);
      // A result with fewer rows must show at its own end, or the next statement would be blamed.
      if (messages < expected.messages() && readies != expected.readiesAtEnd()) {
        return true;
      }
      messages = 0;
      boolean equal = Arrays.equals(digest.digest(), expected.digest());
      done += equal ? 1 : 0;
      return equal;
    }

    boolean isExhausted() {
      return done == groups.size();
    }

    void forgetRest() {
      groups.subList(done, groups.size()).clear();
    }

    void rewind() {
      digest.reset();
      done = 0;
      messages = 0;
    }

    void clear() {
      groups.clear();
      rewind();
    }
  }
}
